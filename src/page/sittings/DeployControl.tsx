import { Rocket } from 'lucide-react'
import { useCommand } from '../workbench/commands/use-command.ts'
import { Button, Tooltip } from '../design/index.ts'

interface Props {
  /** Edited files that the services do not have yet. */
  undeployed: readonly string[]
  isAllowed: boolean
  className: string | undefined
}

/**
 * Takes the place of Run: the platform runs all the time, and edits reach it only on request. `className` makes it an
 * item of a phone's bar.
 */
export function DeployControl({ undeployed, isAllowed, className }: Props) {
  const command = useCommand()
  const isDisabled = !isAllowed || undeployed.length === 0
  if (className !== undefined)
    return (
      <button type="button" className={className} disabled={isDisabled} onClick={() => command('apply')}>
        <Rocket aria-hidden="true" />
        Deploy
      </button>
    )
  return (
    <Tooltip
      text={undeployed.length === 0 ? 'Your latest code is already deployed' : `Deploy ${undeployed.join(', ')}`}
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
