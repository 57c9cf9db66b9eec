import { CircleStop, Play } from 'lucide-react'
import { useState } from 'react'
import type { DatabaseContents } from '../../../contract/table-inspection.ts'
import type { QueryAnswer } from '../../../contract/database-queries.ts'
import { useLessonStores } from '../../lab/index.ts'
import { durationText, type QueryView, type ServerView } from '../../../views/reducers/index.ts'
import { Button, classes } from '../../design/index.ts'
import { useLabStatus, type Moment } from '../../workbench/time/moment.ts'
import { fieldStyles } from '../parts/fields.tsx'
import { Answer } from './Answer.tsx'
import { runPsqlCommands, withHint } from './psql.ts'
import styles from './DatabasePanel.module.css'

/** A query box, and the result of the last query. Without `database`, queries go to the server's default one. */
export function Queries({
  server,
  contents,
  database,
  moment,
  onDatabase,
  showWaiting,
}: {
  server: ServerView
  contents: DatabaseContents | null
  database: string | undefined
  moment: Moment
  onDatabase(name: string): void
  showWaiting(): void
}) {
  const { run } = useLessonStores()
  const { why } = useLabStatus(moment)
  const [text, setText] = useState('')
  /** The last command of psql, unless a query came after it. */
  const [command, setCommand] = useState<{ text: string; answer: QueryAnswer } | null>(null)
  const queries = [...server.queries.values()]
  const last = queries.at(-1)
  const isSendable = why === '' && text.trim() !== ''
  const send = () => {
    if (!isSendable) return
    const next = runPsqlCommands(text, database, contents?.databases ?? null)
    if (next.database !== undefined && next.database !== database) onDatabase(next.database)
    setCommand(next.answer && { text, answer: next.answer })
    if (next.sql !== '') run.getState().query(server.name, next.sql, next.database)
  }
  const cancel = ({ database }: QueryView) => {
    run.getState().send({ type: 'cancel', process: server.name, ...(database === undefined ? {} : { database }) })
  }
  const hint = why || (moment.past ? 'A query rewinds the lab to the moment shown, and continues from there.' : '')
  return (
    <>
      <form
        className={styles.query}
        aria-label="Query"
        onSubmit={(e) => {
          e.preventDefault()
          send()
        }}
      >
        <textarea
          className={classes(fieldStyles.input, fieldStyles.mono, fieldStyles.grows)}
          aria-label="SQL"
          rows={1}
          spellCheck={false}
          autoCapitalize="off"
          placeholder={'SQL or \\dt, then Shift+Enter'}
          value={text}
          onChange={(e) => setText(e.target.value)}
          onKeyDown={(e) => {
            if (e.key !== 'Enter' || !e.shiftKey) return
            e.preventDefault()
            send()
          }}
        />
        <Button type="submit" variant="primary" size="sm" icon={<Play aria-hidden />} isDisabled={!isSendable}>
          Run query
        </Button>
      </form>
      {hint !== '' && <p className={styles.notice}>{hint}</p>}
      {inTransaction(queries)
        .filter((query) => command !== null || query.database !== last?.database)
        .map((query) => (
          <p key={query.id} className={styles.notice}>
            {`Your transaction in ${query.database ?? 'the default database'} is still open.`}
          </p>
        ))}
      {command !== null ? (
        <Answer sql={command.text} answer={command.answer} took={0} />
      ) : last?.answer ? (
        <Answer
          sql={last.sql}
          database={last.database}
          answer={withHint(last.answer, last.database, contents?.databases ?? [])}
          took={last.answeredAt - last.at}
        />
      ) : (
        last && (
          <Pending
            query={last}
            isWaiting={isWaiting(server)}
            canCancel={why === ''}
            now={moment.now}
            cancel={() => cancel(last)}
            showWaiting={showWaiting}
          />
        )
      )}
    </>
  )
}

/** The last query in each database in which the learner has left a transaction open. */
const inTransaction = (queries: readonly QueryView[]): QueryView[] =>
  [...new Map(queries.map((query) => [query.database, query])).values()].filter(
    ({ answer }) => answer !== null && answer.transaction !== 'none',
  )

/** The learner's session comes from the server's own container. */
const isWaiting = ({ name, sessions }: ServerView): boolean =>
  [...sessions.values()].some(({ client, waits }) => client === name && waits !== null)

function Pending({
  query,
  isWaiting,
  canCancel,
  now,
  cancel,
  showWaiting,
}: {
  query: QueryView
  isWaiting: boolean
  canCancel: boolean
  now: number
  cancel(): void
  showWaiting(): void
}) {
  return (
    <p className={styles.pending} role="status">
      {isWaiting ? 'Waiting for a lock' : 'No result yet'}, {durationText(now - query.at)}
      {isWaiting && (
        <Button size="sm" onPress={showWaiting}>
          Who holds the lock?
        </Button>
      )}
      <Button size="sm" icon={<CircleStop aria-hidden />} isDisabled={!canCancel} onPress={cancel}>
        Cancel
      </Button>
    </p>
  )
}
