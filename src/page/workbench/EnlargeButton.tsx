import { Maximize2, Minimize2 } from 'lucide-react'
import { useUi, type Enlargeable } from '../lab/index.ts'
import { IconButton } from '../design/index.ts'
import { useIsShown } from './introduced-controls.ts'
import { ENLARGE_KEYS } from './layout.ts'
import { useIsPhone } from '../shared/use-media-query.ts'

/** Gives a part all the room beside the text, or gives the room back. On a phone, the code has it already. */
export function EnlargeButton({ part, className }: { part: Enlargeable; className?: string | undefined }) {
  const isEnlarged = useUi((ui) => ui.enlarged === part)
  const enlarge = useUi((ui) => ui.enlarge)
  const isShown = useIsShown('layout')
  if ((useIsPhone() && part === 'code') || !isShown) return null
  return (
    <IconButton
      size="sm"
      label={`${isEnlarged ? 'Shrink' : 'Enlarge'} the ${part}`}
      keys={ENLARGE_KEYS[part]}
      className={className}
      onPress={() => enlarge(isEnlarged ? null : part)}
    >
      {isEnlarged ? <Minimize2 /> : <Maximize2 />}
    </IconButton>
  )
}
