import { Rocket } from 'lucide-react'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, Tooltip } from '../design/index.ts'
import { useSitting } from './use-sitting.ts'

/**
 * Takes the place of Run: the platform runs all the time, and edits reach it only on request. `className` makes it an
 * item of a phone's bar.
 */
export function DeployButton({ className }: { className?: string }) {
  const command = useCommand()
  const undeployed = useSitting((state) => state.undeployed)
  const isDisabled = useSitting(({ phase }) => phase !== 'running') || undeployed.length === 0
  if (className !== undefined)
    return (
      <button type="button" className={className} disabled={isDisabled} onClick={() => command('apply')}>
        <Rocket aria-hidden="true" />
        Deploy
      </button>
    )
  return (
    <Tooltip
      text={undeployed.length === 0 ? 'The platform runs your latest code' : `Deploy ${undeployed.join(', ')}`}
      keys="Ctrl+S"
    >
      <Button
        size="sm"
        variant={isDisabled ? 'secondary' : 'primary'}
        icon={<Rocket />}
        isDisabled={isDisabled}
        onPress={() => command('apply')}
      >
        Deploy
      </Button>
    </Tooltip>
  )
}
