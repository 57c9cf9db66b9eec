import type { ReactNode } from 'react'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { useSolutionCost } from './use-solution-cost.ts'

interface Props {
  onShow(): void
  onClose(): void
  /** What the learner is about to see. */
  children: ReactNode
}

/** [A21] Asks before a solution is shown, and says what that costs. */
export function SolutionQuestion({ onShow, onClose, children }: Props) {
  const cost = useSolutionCost()
  return (
    <Dialog
      title="See the solution?"
      isOpen
      onClose={onClose}
      role="alertdialog"
      actions={
        <>
          <Button onPress={onClose}>Not yet</Button>
          <Button variant="primary" onPress={onShow}>
            Show the solution
          </Button>
        </>
      }
    >
      {children} If you only need a nudge, try the hints in the text first, or the help that a failed check offers.
      {cost !== '' && (
        <>
          {' '}
          <b>{cost}</b> You can start over later to change that.
        </>
      )}
    </Dialog>
  )
}
