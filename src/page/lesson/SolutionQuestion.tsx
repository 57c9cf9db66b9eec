import { useAppStores } from '../shared/hooks.tsx'
import { useLessonStores, useUi } from '../lab/index.ts'
import { confirmSolution, declineSolution } from './stores/solution-question.ts'
import type { SolutionUse } from '../lab/stores/ui.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { useSolutionCost } from './use-solution-cost.ts'

const NUDGE = 'If you only need a nudge, try the hints in the text first, or the help that a failed check offers.'

const WORDS: Record<SolutionUse, { title: string; text: string; yes: string }> = {
  whole: {
    title: 'See the solution?',
    text: `This shows one way to pass every check, next to your own files, which are not changed. ${NUDGE}`,
    yes: 'Show the solution',
  },
  step: {
    title: 'See the solution?',
    text: `You will see what this step changes in the model solution. ${NUDGE}`,
    yes: 'Show the solution',
  },
  change: {
    title: 'See the change?',
    text: 'This shows an edit that makes the failed checks pass, so it counts as using the solution.',
    yes: 'Show the solution',
  },
  figure: {
    title: 'Open this run?',
    text: 'This run uses code from the model solution, which the lab will show. Your own files are not changed.',
    yes: 'Open the run',
  },
  version: {
    title: 'Restore this version?',
    text: 'This version is from before you started over, so restoring it counts as using the solution.',
    yes: 'Restore it',
  },
}

/** [A21] Asks before a solution is shown, and says what that costs. */
export function SolutionQuestion() {
  const [app, stores] = [useAppStores(), useLessonStores()]
  const question = useUi((ui) => ui.solutionQuestion)
  const cost = useSolutionCost()
  if (question === null) return null
  const { title, text, yes } = WORDS[question.use]
  const decline = () => declineSolution(stores)
  return (
    <Dialog
      title={title}
      isOpen
      onClose={decline}
      role="alertdialog"
      actions={
        <>
          <Button onPress={decline}>Not yet</Button>
          <Button variant="primary" onPress={() => confirmSolution(app, stores)}>
            {yes}
          </Button>
        </>
      }
    >
      {text}
      {cost !== '' && (
        <>
          {' '}
          <b>{cost}</b> To undo that, start the lesson over and pass it by yourself.
        </>
      )}
    </Dialog>
  )
}
