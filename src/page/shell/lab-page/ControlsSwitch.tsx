import { LayoutDashboard } from 'lucide-react'
import { useSettings } from '../../shared/hooks.tsx'
import { Button, Tooltip } from '../../design/index.ts'
import { useCommand } from '../../workbench/commands/use-command.ts'
import { useIsOwnLesson, useIsShown } from '../../workbench/introduced-controls.ts'

/** [U83] Shows a beginner everything at once, or only what they have met. Its label gives way as the header fills. */
export function ControlsSwitch({ isTight }: { isTight: boolean }) {
  const command = useCommand()
  const controls = useSettings((settings) => settings.controls)
  const isCrowded = useIsShown('navigation') || isTight
  if (!useIsOwnLesson() || controls === 'usual' || controls === null) return null
  return (
    <Tooltip text={controls === 'all' ? 'Show controls only when they are needed' : 'Show all panels and controls now'}>
      <Button
        variant="quiet"
        icon={<LayoutDashboard aria-hidden />}
        aria-label="Show everything"
        aria-pressed={controls === 'all'}
        onPress={() => command('all-controls')}
      >
        {!isCrowded && 'Show everything'}
      </Button>
    </Tooltip>
  )
}
