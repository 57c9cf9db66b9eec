import { useState } from 'react'
import { Tabs, type TabItem } from '../design/index.ts'
import { Notice } from '../workbench/Notice.tsx'
import { Deployments } from './Deployments.tsx'
import { HandInBar } from './HandInBar.tsx'
import { Help } from './Help.tsx'
import { Mailbox, MailToasts } from './Mailbox.tsx'
import { ReportForm } from './Report.tsx'
import { Result } from './Result.tsx'
import { SittingClock } from './SittingClock.tsx'
import { TaskPane } from './TaskPane.tsx'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

type Tab = 'result' | 'mails' | 'deployments' | 'report' | 'help'

/** Takes the place of a lesson's text: the clock, the mailbox, and in the end the result. */
export function SittingPane() {
  const hasReport = useSitting(({ plan }) => plan.rules.report)
  const result = useSitting((state) => state.result)
  const notice = useSitting((state) => state.notice)
  const replaying = useSitting((state) => state.replaying)
  const dismiss = useSitting((state) => state.dismiss)
  const [before, setBefore] = useState<Tab>('mails')
  const [after, setAfter] = useState<Tab>('result')
  const items: TabItem<Tab>[] = [
    ...(result ? [{ id: 'result' as const, title: 'Result', content: <Result result={result} /> }] : []),
    { id: 'mails', title: 'Emails', content: <Mailbox /> },
    { id: 'deployments', title: 'Deployments', content: <Deployments /> },
    ...(hasReport && !result ? [{ id: 'report' as const, title: 'Report', content: <ReportForm /> }] : []),
    { id: 'help', title: 'Help', content: <Help /> },
  ]
  const top = (
    <>
      {!result && <SittingClock />}
      {replaying !== '' && <Notice meaning="degraded" title={replaying} />}
    </>
  )
  return (
    <TaskPane label="Sitting" top={top} notice={notice} onDismiss={dismiss}>
      <Tabs<Tab>
        label="Sitting"
        className={styles.tabs!}
        items={items}
        selected={result ? after : before}
        onSelect={result ? setAfter : setBefore}
      />
      <HandInBar />
      <MailToasts />
    </TaskPane>
  )
}
