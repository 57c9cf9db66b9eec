import type { Candidate, SittingDetail, TimelineEntry } from '../../../contract/school-exams.ts'
import { REPORT_LINES, type Report } from '../../../contract/sitting.ts'
import { minutesText } from '../../../course/sitting/action-text.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { plural } from '../../../lib/plural.ts'
import { Changes, Paged } from '../../certificates/Work.tsx'
import { Dialog } from '../../design/Dialog.tsx'
import { Badge, Skeleton } from '../../design/index.ts'
import { QUESTIONS } from '../../sittings/scoring/report-questions.ts'
import { Problem } from '../parts.tsx'
import { timeText } from '../staff/times.ts'
import { useResource } from '../use-resource.ts'
import styles from './exams.module.css'
import { Marks } from './OfficialResult.tsx'
import { formatCandidateName, outcomeText, scoreText } from './exam-text.ts'

/** Milliseconds between two requests, until the sitting has its result. */
const POLL = 5000

/** [SC76] What a candidate has done in one sitting. All that they typed is a stranger's text. */
export function SittingDialog(props: { classId: string; candidate: Candidate; id: string; onClose(): void }) {
  const { classId, candidate, id, onClose } = props
  const { data, problem } = useResource<SittingDetail>(
    `/api/classes/${classId}/sittings/${id}`,
    (known) => !known?.result && !known?.problem && POLL,
  )
  return (
    <Dialog title={`The sitting of ${formatCandidateName(candidate)}`} size="lg" scrolls isOpen onClose={onClose}>
      <Problem text={problem} />
      {data ? <Detail sitting={data} /> : problem === '' && <Skeleton lines={8} label="Loading the sitting" />}
    </Dialog>
  )
}

function Detail({ sitting }: { sitting: SittingDetail }) {
  const { begun, reached, limit, extraMinutes, flags, timeline, report, result, earlierScores } = sitting
  return (
    <div className={styles.stack}>
      <p className={styles.faint}>
        Began {timeText(begun)} · reached {minutesText(reached)} of {minutesText(limit)}
        {extraMinutes > 0 && ` · ${plural(extraMinutes, 'extra minute')}`}
      </p>
      {flags.length > 0 && <p className={styles.flags}>{flags.join(' ')}</p>}
      <div className={styles.columns}>
        <section aria-label="Timeline" className={styles.stack}>
          <h3>Timeline</h3>
          {timeline.length === 0 && <p>Nothing has happened yet.</p>}
          <Paged items={timeline} size={100} noun="entries">
            {(entry, i) => <Entry key={i} {...entry} />}
          </Paged>
        </section>
        <div className={styles.stack}>
          <section aria-label="Marks" className={styles.stack}>
            <h3>Marks</h3>
            {result ? <Marks result={result} /> : <p>{outcomeText(sitting)}</p>}
            {earlierScores.length > 0 && (
              <p>Before it was reopened: {earlierScores.map(scoreText).join('; ')}. The better result counts.</p>
            )}
          </section>
          {report && <Answers report={report} />}
        </div>
      </div>
    </div>
  )
}

const LABELS: Partial<Record<TimelineEntry['kind'], string>> = {
  mail: 'Email',
  colleague: 'A colleague',
  'rolled-back': 'Rolled back',
}

const Entry = ({ t, kind, text, detail, changes = [] }: TimelineEntry) => (
  <div className={styles.entry}>
    <time>{minutesText(t)}</time>
    <div>
      <p>
        {LABELS[kind] && <Badge>{LABELS[kind]}</Badge>} {escapeBidi(text)}
      </p>
      {detail && <p className={kind === 'mail' ? styles.mail : styles.typed}>{escapeBidi(detail.trim())}</p>}
      <Changes changes={changes} />
    </div>
  </div>
)

const Answers = ({ report }: { report: Report }) => (
  <section aria-label="Report" className={styles.stack}>
    <h3>Report</h3>
    {REPORT_LINES.map((line) => (
      <div key={line}>
        <p className={styles.faint}>{QUESTIONS[line]}</p>
        <p>{escapeBidi(report[line].trim()) || 'No answer'}</p>
      </div>
    ))}
  </section>
)
