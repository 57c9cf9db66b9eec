import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { useLesson } from '../lab/index.ts'
import { Button } from '../design/index.ts'
import { useCommand } from '../workbench/commands/use-command.ts'

/** [A21] After a pass with the solution: what it counts for, and how to change that. */
export function Borrowed({ className }: { className?: string | undefined }) {
  const { id } = useLesson()
  const command = useCommand()
  const testsOut = useAppStores().cards.some((card) => card.id === id && card.testsOut)
  if (useProgress(({ byLesson }) => byLesson[id]?.aid) !== 'solution') return null
  return (
    <p className={className}>
      You passed using the solution. Your record and certificate say so.
      {testsOut && ' The lesson is finished, but you cannot skip the rest of its part.'}{' '}
      <Button size="sm" onPress={() => command('reset-all')}>
        Start over without it…
      </Button>
    </p>
  )
}
