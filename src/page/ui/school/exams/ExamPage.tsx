import { useCallback, useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { Lesson } from '../../../../contract/lesson.ts'
import type { Exam } from '../../../../contract/school-exams.ts'
import { countText } from '../../../../views/reducers/units.ts'
import { useAppStores } from '../../../stores/index.ts'
import { Button } from '../../design/index.ts'
import { LessonSkeleton } from '../../pages/LessonSkeleton.tsx'
import { Opened } from '../../pages/Opened.tsx'
import { Conditions } from '../../scoring/Conditions.tsx'
import { Problem, SchoolPage } from '../parts.tsx'
import { SignInPage } from '../SignIn.tsx'
import { useAccount, useAction, useResource, useSchool } from '../use-school.ts'
import { OfficialResult } from './OfficialResult.tsx'

/** Milliseconds between two requests for a result. */
const POLL = 2000

interface Props {
  lesson: Lesson
  /** The candidate wants another attempt. */
  isNew: boolean
}

/** An exam that the school deals and times: its conditions, the running sitting, or the official result. */
export default function ExamPage({ lesson, isNew }: Props) {
  const account = useAccount()
  const [chosen, setChosen] = useState<string>()
  if (account === null) return <SignInPage then={`/sitting/${lesson.id}`} />
  const { classes } = account
  const classId = chosen ?? (classes.length === 1 ? classes[0]!.id : undefined)
  if (classId !== undefined) return <InClass key={String(isNew)} lesson={lesson} isNew={isNew} classId={classId} />
  return (
    <SchoolPage title={lesson.title}>
      <p>
        {classes.length === 0
          ? 'Only the members of a class can sit this exam. Ask your instructor for an invitation.'
          : 'For which class do you sit this exam?'}
      </p>
      {classes.map(({ id, name }) => (
        <p key={id}>
          <Button onPress={() => setChosen(id)}>{name}</Button>
        </p>
      ))}
    </SchoolPage>
  )
}

function InClass({ lesson, isNew, classId }: Props & { classId: string }) {
  const { data, problem, reload } = useResource<Exam[]>(`/api/classes/${classId}/exams`)
  /** The sitting that has just ended in this page. `data` may be older than that. */
  const [ended, setEnded] = useState<string>()
  const exam = data?.find((one) => one.lesson === lesson.id)
  const last = exam?.sittings[0]
  const isRunning = last?.ending === null && last.id !== ended
  const isGrading = last !== undefined && !isRunning && last.result === null && last.problem === ''
  useEffect(() => {
    if (!isGrading) return
    const timer = setInterval(reload, POLL)
    return () => clearInterval(timer)
  }, [isGrading, reload])
  if (data === undefined && problem === '') return <LessonSkeleton title={lesson.title} />
  if (exam === undefined)
    return <Stopped lesson={lesson} why={problem || 'The course has changed.'} again={() => location.reload()} />
  if (isRunning) return <Running key={last.id} lesson={lesson} classId={classId} id={last.id} onOver={setEnded} />
  const isLeft = exam.sittings.length < (exam.attemptsAllowed ?? Infinity)
  if (last === undefined || (isNew && isLeft))
    return <Begin lesson={lesson} classId={classId} exam={exam} loadProblem={problem} onBegun={reload} />
  return (
    <SchoolPage title={lesson.title}>
      <Problem text={problem} />
      <OfficialResult lesson={lesson} classId={classId} sittings={exam.sittings} />
      <p>
        {attemptsText(exam)} {isLeft && !isGrading && <Link href={`/sitting/${lesson.id}/new`}>Sit again</Link>}
      </p>
    </SchoolPage>
  )
}

const attemptsText = ({ sittings, attemptsAllowed }: Exam): string =>
  attemptsAllowed === null
    ? 'Your class sets no limit on attempts.'
    : `You have used ${sittings.length} of ${countText(attemptsAllowed, 'attempt')}.`

interface Place {
  lesson: Lesson
  classId: string
}

function Begin(props: Place & { exam: Exam; loadProblem: string; onBegun(): void }) {
  const { lesson, classId, exam, loadProblem, onBegun } = props
  const school = useSchool()
  const [, navigate] = useLocation()
  const { isBusy, problem, run } = useAction()
  const begin = async () => {
    await school.request('POST', `/api/classes/${classId}/sittings`, { lesson: lesson.id })
    navigate(`/sitting/${lesson.id}`, { replace: true })
    onBegun()
  }
  return (
    <Conditions title={lesson.title} lesson={lesson} day={undefined} isDealt onBegin={() => isBusy || run(begin)}>
      <p>
        <b>This is an official sitting.</b> {attemptsText(exam)} An attempt counts once you press Begin, and is graded
        even if you never hand it in.
      </p>
      <p>
        The school keeps the clock and receives your actions. If the connection drops, keep working. You can also
        continue on another device, with what you have deployed.
      </p>
      <Problem text={problem || loadProblem} />
    </Conditions>
  )
}

function Running({ lesson, classId, id, onOver }: Place & { id: string; onOver(id: string): void }) {
  const { examSeat } = useAppStores()
  const [refusal, setRefusal] = useState('')
  const open = useCallback(
    async () => (await examSeat(lesson, classId)).open(id, (why) => (why === '' ? onOver(id) : setRefusal(why))),
    [examSeat, lesson, classId, id, onOver],
  )
  if (refusal !== '') {
    const why = `${refusal} If you continue here, it goes on from the actions that the school has received.`
    return <Stopped lesson={lesson} why={why} button="Continue here" again={() => setRefusal('')} />
  }
  const failed = ({ message }: Error, again: () => void) => <Stopped lesson={lesson} why={message} again={again} />
  return <Opened title={lesson.title} open={open} failed={failed} />
}

function Stopped(props: { lesson: Lesson; why: string; button?: string; again(): void }) {
  const { lesson, why, button = 'Try again', again } = props
  return (
    <SchoolPage title={lesson.title}>
      <p role="alert">{why}</p>
      <p>
        <Button variant="primary" onPress={again}>
          {button}
        </Button>
      </p>
    </SchoolPage>
  )
}
