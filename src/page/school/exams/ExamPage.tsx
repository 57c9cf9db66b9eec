import { useCallback, useState, type ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import type { Lesson } from '../../../contract/lesson.ts'
import type { Exam, SittingReopening } from '../../../contract/school-exams.ts'
import { rulesWithExtraTime } from '../../../course/sitting/extra-time.ts'
import { countText } from '../../../views/reducers/units.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button } from '../../design/index.ts'
import { LessonSkeleton } from '../../workbench/LessonSkeleton.tsx'
import { Opened } from '../../workbench/Opened.tsx'
import { withClockCommands } from '../../sittings/clock-commands.ts'
import { Conditions } from '../../sittings/scoring/Conditions.tsx'
import { ClassChoice } from '../ClassChoice.tsx'
import { timeText } from '../grade-text.ts'
import { Form, Problem, SchoolPage, Section } from '../parts.tsx'
import { SignInPage } from '../SignIn.tsx'
import { useResource } from '../use-resource.ts'
import { useAccount, useAction, useCurrentClass, useSchool } from '../use-school.ts'
import { OfficialResult } from './OfficialResult.tsx'
import type { ExamApp } from '../stores/exam.ts'

/** Milliseconds between two requests: for a result, and for the conditions before a sitting. */
const POLL = { result: 2000, conditions: 10_000 }

interface Props {
  id: string
  /** Null if the course has no such exam. A candidate may have begun it before it left. */
  lesson: Lesson | null
  /** The candidate wants another attempt. */
  isNew: boolean
  /** What to show if the school does not know the exam either. */
  gone: ReactNode
}

/** An exam that the school deals and times: its conditions, the running sitting, or the official result. */
export default function ExamPage(props: Props) {
  const [account, present] = [useAccount(), useCurrentClass()]
  if (account === null) return <SignInPage then={`/sitting/${props.id}`} />
  const hasNoClass = account.classes.every(({ isArchived }) => isArchived)
  if (props.lesson === null && hasNoClass) return props.gone
  if (present !== undefined) return <InClass key={`${present.id} ${props.isNew}`} {...props} classId={present.id} />
  return (
    <SchoolPage title={props.lesson?.title ?? 'Exam'}>
      <p>
        {hasNoClass
          ? 'Only the members of a class can sit this exam. Ask your instructor for an invitation.'
          : 'Which class are you sitting this exam for?'}
      </p>
      <ClassChoice />
    </SchoolPage>
  )
}

interface Place {
  classId: string
  exam: Exam
}

function InClass({ id, lesson, isNew, gone, classId }: Props & { classId: string }) {
  /** The sitting that has just ended in this page. `data` may be older than that. */
  const [ended, setEnded] = useState<string>()
  const stateOf = (exams: Exam[] | undefined) => {
    const exam = exams?.find((one) => one.lesson === id)
    const last = exam?.sittings[0]
    const isRunning = last?.ending === null && last.id !== ended
    const isGrading = last !== undefined && !isRunning && last.result === null && !last.isHeld && last.problem === ''
    const canBegin = lesson !== null && exam !== undefined && exam.sittings.length < (exam.attemptsAllowed ?? Infinity)
    const isBeginning = canBegin && !isRunning && (last === undefined || isNew)
    return { exam, last, isRunning, isGrading, canBegin, isBeginning }
  }
  const { data, problem, reload } = useResource<Exam[]>(`/api/classes/${classId}/exams`, (exams) => {
    const state = stateOf(exams)
    return state.isGrading ? POLL.result : state.isBeginning && POLL.conditions
  })
  const { exam, last, isRunning, isGrading, canBegin, isBeginning } = stateOf(data)
  const title = exam?.title ?? lesson?.title ?? 'Exam'
  if (data === undefined && problem === '') return <LessonSkeleton title={title} />
  if (exam === undefined && lesson === null && problem === '') return gone
  if (exam === undefined)
    return <Stopped title={title} why={problem || 'The course has changed.'} again={() => location.reload()} />
  const place = { classId, exam }
  if (last && isRunning) return <Running key={last.id} {...place} id={last.id} onOver={setEnded} />
  if (isBeginning && !exam.isOpen) return <NotOpen exam={exam} problem={problem} />
  if (lesson && isBeginning) return <Begin {...place} lesson={lesson} loadProblem={problem} onBegun={reload} />
  if (last === undefined) return gone
  const onContinued = () => {
    setEnded(undefined)
    reload()
  }
  return (
    <SchoolPage title={title}>
      <ClassChoice />
      <Problem text={problem} />
      {exam.reopened && <Continue {...place} {...exam.reopened} onContinued={onContinued} />}
      <OfficialResult {...place} />
      <p>
        {attemptsText(exam)} {canBegin && !isGrading && <Link href={`/sitting/${id}/new`}>Sit again</Link>}
      </p>
    </SchoolPage>
  )
}

const attemptsText = ({ sittings, attemptsAllowed }: Exam): string =>
  attemptsAllowed === null
    ? 'Your class sets no limit on attempts.'
    : `You have used ${sittings.length} of ${countText(attemptsAllowed, 'attempt')}.`

/** [SC38] Extra time moves the moment by which a sitting has to end. */
const deadlineText = ({ due, extraMinutes }: Exam): string =>
  due === null ? '' : `A sitting that ends after ${timeText(due + extraMinutes * 60_000)} counts as late.`

const extraTimeText = ({ extraMinutes }: Exam): string =>
  extraMinutes === 0 ? '' : `Your time includes ${countText(extraMinutes, 'minute')} of extra time.`

const NotOpen = ({ exam, problem }: { exam: Exam; problem: string }) => (
  <SchoolPage title={exam.title}>
    <ClassChoice />
    <p role="status">
      <b>This exam opens on {timeText(exam.opens!)}.</b> You can begin it here from then on.
    </p>
    <p>
      {deadlineText(exam)} {extraTimeText(exam)}
    </p>
    <Problem text={problem} />
  </SchoolPage>
)

function Begin(props: Place & { lesson: Lesson; loadProblem: string; onBegun(): void }) {
  const { lesson, classId, exam, loadProblem, onBegun } = props
  const school = useSchool()
  const [, navigate] = useLocation()
  const { isBusy, problem, run } = useAction()
  const begin = async () => {
    await school.request('POST', `/api/classes/${classId}/sittings`, { lesson: lesson.id })
    navigate(`/sitting/${lesson.id}`, { replace: true })
    onBegun()
  }
  const sitting = rulesWithExtraTime(lesson.sitting!, lesson.minutes, exam.extraMinutes)
  const own = { ...lesson, sitting, minutes: lesson.minutes + exam.extraMinutes }
  return (
    <Conditions title={lesson.title} lesson={own} day={undefined} isDealt onBegin={() => isBusy || run(begin)}>
      <ClassChoice />
      <p>
        <b>This is an official sitting.</b> {attemptsText(exam)} An attempt counts once you press Begin, and is graded
        even if you never hand it in. {deadlineText(exam)} {extraTimeText(exam)}
      </p>
      <p>
        The school runs the timer and records your actions. If the connection drops, keep working. You can also continue
        on another device, with what you have deployed.
      </p>
      <Problem text={problem || loadProblem} />
    </Conditions>
  )
}

/** [SC39] */
function Continue({ classId, exam, minutes, until, onContinued }: Place & SittingReopening & { onContinued(): void }) {
  const school = useSchool()
  const path = `/api/classes/${classId}/sittings/${exam.sittings[0]!.id}/continuation`
  return (
    <Section title="Your sitting has been reopened">
      <p>
        You can continue where you stopped, with {countText(minutes, 'minute')} on the clock. The clock starts when you
        press Continue, which you can do until {timeText(until)}. This is still the same attempt, and the better result
        counts.
      </p>
      <Form button="Continue" isPrimary onSubmit={() => school.request('POST', path).then(onContinued)} />
    </Section>
  )
}

function Running({ classId, exam: { lesson, title }, id, onOver }: Place & { id: string; onOver(id: string): void }) {
  const { schoolExam } = useAppStores<ExamApp>()
  const [refusal, setRefusal] = useState('')
  const [restarts, setRestarts] = useState(0)
  const open = useCallback(
    async () =>
      (await schoolExam(lesson, classId))
        .open(id, {
          onOver: () => onOver(id),
          onRefusal: setRefusal,
          onRestart: () => setRestarts((before) => before + 1),
        })
        .then(withClockCommands),
    [schoolExam, lesson, classId, id, onOver],
  )
  if (refusal !== '') {
    const why = `${refusal} If you continue here, the sitting resumes from the last action that the school received.`
    return <Stopped title={title} why={why} button="Continue here" again={() => setRefusal('')} />
  }
  const failed = ({ message }: Error, again: () => void) => <Stopped title={title} why={message} again={again} />
  return <Opened key={restarts} title={title} open={open} failed={failed} />
}

function Stopped(props: { title: string; why: string; button?: string; again(): void }) {
  const { title, why, button = 'Try again', again } = props
  return (
    <SchoolPage title={title}>
      <p role="alert">{why}</p>
      <p>
        <Button variant="primary" onPress={again}>
          {button}
        </Button>
      </p>
    </SchoolPage>
  )
}
