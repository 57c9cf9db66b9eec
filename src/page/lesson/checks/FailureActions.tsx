import { ChevronDown } from 'lucide-react'
import { isOwnProject, logKey, useChecks, useLessonStores } from '../../lab/index.ts'
import type { CheckSummary } from '../../shared/stores/progress/check-summary.ts'
import { Button, Menu, reportNotLoaded } from '../../design/index.ts'
import { useIsIntroduced } from '../../workbench/introduced-controls.ts'
import { GivenHelp, NextHelp } from '../help/Help.tsx'
import { useHelp } from '../help/use-help.ts'
import { DebugFailure, ShowMoment } from './ShowMoment.tsx'
import styles from './ChecksPanel.module.css'

/** A failure's buttons, and below them the help so far, so that it never pushes them away. */
export function FailureActions({ summary }: { summary: CheckSummary }) {
  const { shown, hidden } = summary
  const help = useHelp(shown)
  return (
    <>
      <div className={styles.actions}>
        <NextHelp result={shown} help={help} />
        {!hidden && <DebugFailure result={shown} help={help} />}
        {!hidden && <ShowMoment result={shown} />}
        <OtherHelp summary={summary} />
      </div>
      <GivenHelp help={help} />
    </>
  )
}

function OtherHelp({ summary }: { summary: CheckSummary }) {
  const stores = useLessonStores()
  const { shown, hidden } = summary
  const key = logKey(shown.id, shown.seed)
  const isUnsearched = useChecks((now) => now.status === 'done' && now.logs.has(key) && !now.pointsOfNoReturn.has(key))
  const canSearch = useIsIntroduced('point-of-no-return') && shown.outcome === 'failed' && !hidden && !shown.notStarted
  const search = () => void stores.checks.getState().findPointOfNoReturn(shown)
  const copy = () =>
    void import('../help/copy-question.ts').then(({ copyQuestion }) => copyQuestion(summary, stores), reportNotLoaded)
  const entries = [
    ...(canSearch && isUnsearched ? [{ id: 'search', title: 'Find the point of no return', onSelect: search }] : []),
    // The question is about a lesson's task.
    ...(isOwnProject(stores) ? [] : [{ id: 'copy', title: 'Copy a question for an AI assistant', onSelect: copy }]),
  ]
  if (entries.length === 0) return null
  return (
    <Menu label="Other help" entries={entries}>
      <Button size="sm" variant="quiet">
        Other help <ChevronDown aria-hidden />
      </Button>
    </Menu>
  )
}
