import type { Publication } from '../../../../../contract/school-lessons.ts'
import { Topic } from '../controls.tsx'
import { ShownEffect } from '../effects/ShownEffect.tsx'
import type { Preview } from '../effects/use-preview.ts'

/** [SC102] */
export const ChangePreview = ({ effect, problem }: Preview<Publication>) => (
  <Topic title="What changes">
    {effect && (
      <p>
        {effect.sentences.join(' ')} {effect.outdated > 0 && 'You can regrade afterwards.'}
      </p>
    )}
    <ShownEffect effect={effect} problem={problem} />
  </Topic>
)
