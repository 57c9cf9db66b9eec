import { Link } from 'wouter'
import type { Moment, SittingResult } from '../../contract/sitting.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { RecordLink } from '../course/RecordLink.tsx'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import { useHasInstructor } from '../shared/use-has-instructor.ts'
import { Skills, Verdict } from './scoring/Marks.tsx'
import { ModelReport } from './Report.tsx'
import { ShareLine } from './ShareLine.tsx'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

/** The result by skill, with the moments that decided it. */
export function Result({ result }: { result: SittingResult }) {
  const { passed } = result
  const { rules, tasks } = useSitting(({ plan }) => plan)
  const { report, day, lesson } = useSitting(({ record }) => record)
  const hasInstructor = useHasInstructor()
  const { school } = useAppStores()
  const part = useLessonPosition(lesson)?.part
  const model = rules.solutions && tasks[0]!.solution.length > 0 ? tasks[0]!.report : undefined
  return (
    <div className={styles.result}>
      <Verdict result={result} />
      {day !== undefined && <ShareLine />}
      {day === undefined && rules.badge && (
        <p>
          {passed ? 'You have earned' : 'Pass it to earn'}{' '}
          <Link href={`/certificate/${lesson}`}>your certificate of self-study</Link>.
        </p>
      )}
      {day === undefined && passed && part && <RecordLink part={part} />}
      <Skills result={result} tasks={tasks} Moment={MomentLink} />
      <PointOfNoReturn />
      {model && (
        <section>
          <h3>{rules.report ? 'Your report and a model report' : 'A model report'}</h3>
          <ModelReport model={model} own={rules.report ? report : null} />
        </section>
      )}
      {day === undefined && hasInstructor && (
        <p className={styles.faint}>
          This result was calculated in your browser. For a grade or a signed certificate,{' '}
          {school ? 'choose “Get a grade”' : 'save the sitting and submit it to your instructor'}.
        </p>
      )}
    </div>
  )
}

function MomentLink({ moment: { seq, t, words } }: { moment: Moment }) {
  const { ui } = useLessonStores()
  const show = () => {
    ui.getState().select(seq, t)
    ui.getState().showPanel('events')
  }
  return (
    <button type="button" className={styles.moment} onClick={show}>
      <time>{minutesText(t)}</time> <span>{words}</span>
    </button>
  )
}

const WITHOUT_MOMENT = {
  searching: 'Replaying the incident to find the last moment at which a fix would have been in time…',
  none: 'No moment was found at which a fix would have prevented every failure for customers.',
  failed: 'The lab stopped during the search. Reload the page to search again. Your result does not change.',
}

function PointOfNoReturn() {
  const found = useSitting(({ pointOfNoReturn }) => pointOfNoReturn)
  if (found === null) return null
  return (
    <section>
      <h3>The point of no return</h3>
      {typeof found === 'string' ? (
        <p className={styles.faint}>{WITHOUT_MOMENT[found]}</p>
      ) : (
        <>
          <p>If you had fixed the problem by this moment, no customer would have been let down.</p>
          <MomentLink moment={found} />
        </>
      )}
    </section>
  )
}
