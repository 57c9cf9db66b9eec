import { Command, EllipsisVertical } from 'lucide-react'
import { isDeployed, useLessonStores } from '../lab/index.ts'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import { Button, Menu, Tooltip } from '../design/index.ts'
import { useThemeChoice } from '../shared/theme.ts'
import { useCommand } from './commands/use-command.ts'
import { useIsIntroduced } from './introduced-controls.ts'

/** [U125] The palette, and a menu with what a learner needs only now and then. `isTight` hides the buttons' words. */
export function PageMenu({ isTight }: { isTight: boolean }) {
  const command = useCommand()
  const { lesson, kind, shared } = useLessonStores()
  const { previous, next } = useLessonPosition(lesson.id) ?? {}
  const hasPlaces = useIsIntroduced('places')
  const isFree = !isDeployed(kind) && shared === null
  const entry = (id: string, title: string, keys?: string) => ({ id, title, keys, onSelect: () => command(id) })
  const entries = [
    isFree && next && entry('next-lesson', `Next: ${next.title}`, 'Alt+Shift+]'),
    isFree && previous && entry('previous-lesson', `Previous: ${previous.title}`, 'Alt+Shift+['),
    isFree && kind !== 'project' && entry('copy-to-playground', 'Open a copy in the playground'),
    isFree && hasPlaces && entry('places', 'Where labs run…', 'Alt+Shift+W'),
    entry('theme', useThemeChoice().label, 'Alt+T'),
    entry('keys', 'Keyboard shortcuts', '?'),
  ].flatMap((one) => one || [])
  const word = isTight ? 'visually-hidden' : undefined
  return (
    <>
      <Tooltip text="Search commands, files and lessons" keys="Ctrl+K">
        <Button variant="quiet" icon={<Command aria-hidden />} onPress={() => command('palette')}>
          <span className={word}>Commands</span>
        </Button>
      </Tooltip>
      <Menu label="Menu" entries={entries}>
        <Button variant="quiet" icon={<EllipsisVertical aria-hidden />}>
          <span className={word}>Menu</span>
        </Button>
      </Menu>
    </>
  )
}
