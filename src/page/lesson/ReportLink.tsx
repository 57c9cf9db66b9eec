import { useCommand } from '../workbench/commands/use-command.ts'
import { Button } from '../design/Button.tsx'
import styles from './ReportLink.module.css'

/** A link at the end of the text for reporting a problem to the course's authors. */
export function ReportLink() {
  const command = useCommand()
  return (
    <p className={styles.unclear}>
      Is a step wrong or unclear?{' '}
      <Button variant="quiet" onPress={() => command('report')}>
        Prepare a report
      </Button>
    </p>
  )
}
