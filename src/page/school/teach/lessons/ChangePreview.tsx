import type { Publication } from '../../../../contract/school-lessons.ts'
import { Topic } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import type { Preview } from '../../staff/effects/use-preview.ts'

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
