import { Link } from 'wouter'
import { DOUBTS } from '../../../../contract/school-doubts.ts'
import { LATEST_RUN, type LearnerInLesson, type Person } from '../../../../contract/school-teach.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { plural } from '../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Badge, Button, InlineCode } from '../../../design/index.ts'
import { explainGrade, gradeText, pointsText } from '../../grade-text.ts'
import { uncountedText } from '../../uncounted-text.ts'
import { useResource } from '../../use-resource.ts'
import { useSchool } from '../../use-school.ts'
import { lessonPath, replayAddress } from '../../staff/addresses.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Loading, Stale, Topic } from '../../staff/controls.tsx'
import { History } from '../History.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass, useLessonTitle } from '../../staff/use-class.ts'
import { useClassCard } from '../use-class-card.ts'
import { decisionText, joinWithDots } from '../../staff/format-text.ts'
import { useView } from '../../staff/view.ts'
import { Appeal } from './Appeal.tsx'
import { DecisionForm } from './DecisionForm.tsx'
import styles from './grades.module.css'

interface LearnerDialogProps {
  learner: Person
  lesson: string
  onChange(): void
  onClose(): void
}

/** [SC5, SC25] One learner in one lesson: the grade, how it came about, and the decisions about it. */
export function LearnerDialog({ learner, lesson, onChange, onClose }: LearnerDialogProps) {
  const path = lessonPath(useClass().id, learner.id, lesson)
  const title = useLessonTitle()(lesson)
  const { data, problem, reload } = useResource<LearnerInLesson>(path)
  const school = useSchool()
  const { id: classId, path: classPath, show } = useClass()
  const [answers, setAnswers] = useView(classId, 'answers')
  const mark = () => {
    closeDialog(onClose)
    show('marking', { marking: { lesson, learner: learner.id } })
  }
  const changed = () => {
    reload()
    onChange()
  }
  // Saving closes the dialog, so it also sends an answer that has been typed.
  const saved = async () => {
    const open = data?.questions.find(({ answer }) => answer === null)
    const text = (open && answers[open.id]) ?? ''
    if (text.trim() !== '')
      await school.request('PUT', `${classPath}/answers/${open!.id}`, { text }).catch((error: unknown) => {
        changed()
        throw new Error(`The decision was saved, but the answer was not sent: ${getErrorMessage(error)}`)
      })
    if (open) setAnswers({ ...answers, [open.id]: '' })
    onChange()
    closeDialog(onClose)
  }
  return (
    <Dialog title={`${learner.name}: ${title}`} size="lg" isOpen onClose={onClose}>
      {data === undefined ? (
        <Loading what="the grade" problem={problem} />
      ) : (
        <div className={styles.learner}>
          <div className={common.stack}>
            <Stale problem={problem} />
            <Grade {...data} />
            {data.standing.marks !== null && data.standing.best !== null && (
              <div>
                <Button size="sm" onPress={mark}>
                  Open the marking
                </Button>
              </div>
            )}
            {data.questions.length > 0 && <Appeal questions={data.questions} onAnswered={changed} />}
            <Topic title="Decision">
              <DecisionForm path={path} present={data} onConflict={reload} onSaved={saved} />
            </Topic>
          </div>
          <div className={common.stack}>
            <Works learner={learner} {...data} />
            <Topic title="History">
              <History key={data.revision} user={learner.id} lesson={lesson} onUndone={changed} />
            </Topic>
          </div>
        </div>
      )}
    </Dialog>
  )
}

function Grade({ standing, written }: LearnerInLesson) {
  const { due, attempts, attemptsAllowed } = standing
  const [explanation, inFile] = [explainGrade(standing), decisionText(written)]
  return (
    <div className={styles.grade}>
      <b>{gradeText(standing)}</b>
      {explanation !== '' && <p>{explanation}</p>}
      {standing.doubt !== '' && <p>{DOUBTS[standing.doubt].advice}</p>}
      <p className={common.soft}>
        {joinWithDots(
          due === null ? 'No deadline' : `Due ${timeText(due)}`,
          attemptsAllowed === null
            ? `${plural(attempts, 'attempt')} used`
            : `${plural(attempts, 'attempt')} of ${attemptsAllowed} allowed`,
        )}
      </p>
      {inFile !== '' && (
        <p>
          <code>grading.yaml</code> says: {inFile}{' '}
          <span className={common.soft}>This applies unless the decision below overrides it.</span>
        </p>
      )}
    </div>
  )
}

function Works({ learner, standing: { lesson, best, isRetired }, works }: LearnerInLesson & { learner: Person }) {
  const { id: classId } = useClass()
  const card = useClassCard(lesson)
  const canReplay = !isRetired && card !== undefined && !card.isSitting
  return (
    <Topic title="Work">
      {works.length === 0 && <p className={common.soft}>Nothing has been checked or graded.</p>}
      <ul className={common.list}>
        {works.map(({ id, at, points, pointsMax, failed, uncounted }) => (
          <li key={id}>
            <div>
              <b>
                {id === LATEST_RUN ? 'Checked' : 'Handed in'} {timeText(at)}
              </b>
              : {pointsText(points, pointsMax)} {id === best && <Badge>Counts</Badge>}
              {uncounted && <p>{uncountedText(uncounted)}</p>}
              {failed.map((check, i) => (
                <p key={i} className={common.soft}>
                  Fails: <InlineCode text={check.title} />
                </p>
              ))}
            </div>
            {canReplay && (
              <Link href={replayAddress(classId, learner.id, lesson, id)}>
                {failed.length > 0 ? 'Replay' : 'Open the code'}
              </Link>
            )}
          </li>
        ))}
      </ul>
    </Topic>
  )
}
