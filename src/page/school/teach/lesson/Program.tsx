import { useCallback } from 'react'
import { Link } from 'wouter'
import type { Replay, SimilarPair } from '../../../../contract/school-teach.ts'
import { listChanges } from '../../../../course/diff/line-diff.ts'
import { escapeBidi } from '../../../../lib/escape-bidi.ts'
import { useAppStores } from '../../../shared/hooks.tsx'
import { toReplayLink } from '../../stores/open-replay.ts'
import { useLoaded } from '../../../shared/use-loaded.ts'
import { useSchool } from '../../use-school.ts'
import { lessonPath, replayAddress } from '../../staff/addresses.ts'
import { Loading } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import styles from './lesson.module.css'

/** Of one file. A learner can hand in many more than a page can draw. */
const MAX_FILE_LINES = 600

/** What a submission has changed in the starter's Python files, which is what is compared. */
export function Program({ lesson, learner, submission }: { lesson: string } & SimilarPair['works'][number]) {
  const app = useAppStores()
  const school = useSchool()
  const { id } = useClass()
  const path = `${lessonPath(id, learner.id, lesson)}/${submission}`
  const { data, problem } = useLoaded(
    useCallback(async () => {
      const replay = await school.request<Replay>('GET', path)
      const starter = new Map(Object.entries((await app.loadLesson(lesson, toReplayLink(lesson, replay))).start))
      const changed = Object.entries(replay.code.edits).filter(([name]) => name.endsWith('.py'))
      const files = changed.map(([name, file]) => ({ name, lines: listChanges(starter.get(name) ?? null, file) }))
      return { at: replay.at, files }
    }, [app, school, path, lesson]),
  )
  if (data === undefined) return <Loading what={`the program of ${learner.name}`} problem={problem} />
  return (
    <div className={common.stack}>
      <div className={styles.inline}>
        <h3>{learner.name}</h3>
        <span className={common.soft}>Handed in {timeText(data.at)}</span>
        <Link href={replayAddress(id, learner.id, lesson, submission)}>Open all files</Link>
      </div>
      {data.files.map(({ name, lines }) => (
        <figure key={name} className={styles.file}>
          <figcaption>{escapeBidi(name)}</figcaption>
          <pre>
            {lines.slice(0, MAX_FILE_LINES).map(({ sign, text }, i) => (
              <span key={i} data-sign={sign}>
                {sign} {escapeBidi(text)}
              </span>
            ))}
            {lines.length > MAX_FILE_LINES && <span>⋯ and {lines.length - MAX_FILE_LINES} more lines</span>}
          </pre>
        </figure>
      ))}
    </div>
  )
}
