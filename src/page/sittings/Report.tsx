import { REPORT_LINES, type Report } from '../../contract/sitting.ts'
import { listShortLines, SENTENCE } from '../../course/sitting/score.ts'
import { canWriteReport } from './stores/state.ts'
import { InlineCode } from '../design/index.ts'
import { SelectField, SentenceField } from '../panels/parts/fields.tsx'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'
import { QUESTIONS } from './scoring/report-questions.ts'

export function ReportForm() {
  const report = useSitting(({ record }) => record.report)
  const isClosed = !useSitting(canWriteReport)
  const short = listShortLines(report).filter((line) => report[line].trim() !== '')
  const services = useSitting(({ plan }) => plan.rules.services)
  const write = useSitting((state) => state.write)
  return (
    <div className={styles.form}>
      <p>
        Answer each question in at least {SENTENCE} words, for readers who did not see the incident. The report is
        handed in with the sitting.
      </p>
      <SelectField
        label={QUESTIONS.service}
        value={report.service}
        disabled={isClosed}
        choices={[{ id: '', title: 'Choose…' }, ...services.map(({ name }) => ({ id: name, title: name }))]}
        onChange={(name) => write('service', name)}
      />
      {REPORT_LINES.slice(1).map((line) => (
        <div key={line}>
          <SentenceField
            label={QUESTIONS[line]}
            value={report[line]}
            disabled={isClosed}
            onChange={(text) => write(line, text)}
          />
          <p role="status" className={styles.short}>
            {short.includes(line) && `This answer needs at least ${SENTENCE} words to count.`}
          </p>
        </div>
      ))}
    </div>
  )
}

/** The model report, line by line under the candidate's own if they had to write one. */
export function ModelReport({ model, own }: { model: Report; own: Report | null }) {
  return (
    <dl className={styles.report}>
      {REPORT_LINES.map((line) => (
        <div key={line}>
          <dt>{QUESTIONS[line]}</dt>
          {own && (
            <dd>
              <b>You</b> {own[line].trim() || '–'}
            </dd>
          )}
          <dd>
            {own && <b>Model </b>}
            <InlineCode text={model[line]} />
          </dd>
        </div>
      ))}
    </dl>
  )
}
