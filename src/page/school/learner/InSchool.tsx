import { CalendarClock } from 'lucide-react'
import { useEffect, useMemo, type ReactNode } from 'react'
import { useLocation } from 'wouter'
import { useStore } from 'zustand/react'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { AppStoresProvider, pageTimers, useAppStores, useProgress } from '../../shared/hooks.tsx'
import { createStandings } from '../stores/standings.ts'
import { SchoolSlotsContext, type SchoolSlots } from '../../shared/school-slots.ts'
import { useUnfinished } from '../../course/use-unfinished.ts'
import { persistentToast } from '../../design/index.ts'
import { Message } from '../../shared/Message.tsx'
import { useAccount, useCurrentClass, useSchool } from '../use-school.ts'
import { Agenda, NextStep } from './Agenda.tsx'
import { ArchivedClasses } from './ArchivedClasses.tsx'
import { ClassChoice } from '../ClassChoice.tsx'
import { timeText } from '../grade-text.ts'
import HandIn from './HandIn.tsx'
import { LessonRules } from './LessonRules.tsx'
import { buildLessonMarks, officialStores, listUnsubmittedLessons } from './official-grades.tsx'
import { TaughtClassChoice } from './TaughtClassChoice.tsx'
import { useClassLessons } from '../use-class-lessons.ts'
import { StandingsContext, useIsLearner, useStandings } from './use-standings.ts'
import { ABOUT_CHECK, whatIsSent } from './what-is-sent.ts'
import { renewableLazy } from '../../design/renewable-lazy.tsx'

const ExamPage = renewableLazy(() => import('../exams/ExamPage.tsx'))

const LIST_OF_LESSONS = /^\/(part\/[^/]+\/?)?$/
const LESSON = /^\/(?:lesson|sitting)\/([^/]+\/[^/]+)/

/** Surrounds every page of a school, and keeps the standings up to date on those that show them. */
export function InSchool({ children }: { children: ReactNode }) {
  const school = useSchool()
  const [account, present] = [useAccount(), useCurrentClass()]
  const classId = account === null ? undefined : present?.id
  const store = useMemo(
    () => createStandings(school, classId, { timers: pageTimers, now: Date.now }),
    [school, classId],
  )
  const [location] = useLocation()
  const isList = LIST_OF_LESSONS.test(location)
  const lesson = LESSON.exec(location)?.[1]
  useClassLessons(isList, lesson)
  const moveNotice = useStore(school.store, (state) => state.moveNotice)
  useEffect(() => (moveNotice === '' ? undefined : persistentToast(moveNotice)), [moveNotice])
  useEffect(() => {
    if (!isList && lesson === undefined) return
    const reload = () => void store.getState().reload()
    reload()
    for (const event of ['online', 'focus']) addEventListener(event, reload)
    return () => {
      for (const event of ['online', 'focus']) removeEventListener(event, reload)
      store.getState().stop()
    }
  }, [store, isList, lesson])
  return (
    <StandingsContext value={store}>
      <WithStandings isList={isList} lesson={lesson}>
        {children}
      </WithStandings>
    </StandingsContext>
  )
}

function WithStandings({
  isList,
  lesson,
  children,
}: {
  isList: boolean
  lesson: string | undefined
  children: ReactNode
}) {
  const stores = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const { standings } = useStandings()
  const isLearner = useIsLearner()
  const isReported = useCurrentClass()?.role === 'learner'
  const classes = useAccount()?.classes ?? []
  const hasOnlyArchived =
    classes.length > 0 && classes.every(({ role, isArchived }) => role === 'learner' && isArchived)
  const isOfficial = isLearner && isList
  const official = useMemo(
    () => (isOfficial ? officialStores(stores, standings ?? [], byLesson) : stores),
    [isOfficial, stores, standings, byLesson],
  )
  const edited = useUnfinished(({ lessons }) => lessons)
  const unsent = listUnsubmittedLessons(stores.cards, standings ?? [], byLesson)
  const slots: SchoolSlots = {
    handIn: <HandIn />,
    handInDrill: <HandIn isDrill />,
    ExamPage,
    rules: isLearner && <LessonRules />,
    isSitting: standings?.some((one) => one.lesson === lesson && one.isSitting) ?? false,
    aboutCheck: isReported ? ABOUT_CHECK : undefined,
    whatIsSent: whatIsSent({ isSignedIn: stores.schoolWork !== undefined, isLearner }),
    ...(!isLearner && classes.length > 1 && { agenda: <TaughtClassChoice /> }),
    ...(hasOnlyArchived && { agenda: <ArchivedClasses classes={classes} /> }),
    ...(isOfficial && {
      agenda: <Agenda unsent={unsent} />,
      nextStep: <NextStep unsent={unsent} />,
      marks: buildLessonMarks(stores.cards, standings ?? [], byLesson, unsent, edited),
    }),
  }
  const [location] = useLocation()
  // [SC38] An exam's own page says when it opens, because no date stops a sitting that has begun.
  const isExam = location.startsWith('/sitting/') && !stores.cards.some((card) => card.id === lesson && !card.isExam)
  const closed = isLearner && !isExam ? standings?.find((one) => one.lesson === lesson && !one.isOpen) : undefined
  return (
    <AppStoresProvider stores={official}>
      <SchoolSlotsContext value={slots}>{closed ? <NotOpen standing={closed} /> : children}</SchoolSlotsContext>
    </AppStoresProvider>
  )
}

/** [SC19] It gives way to the lesson once that opens. */
function NotOpen({ standing: { title, opens, due } }: { standing: OwnStanding }) {
  return (
    <Message title={`“${title}” has not opened yet`} icon={<CalendarClock />}>
      <p>
        It opens on {timeText(opens!)}
        {due !== null && `, and is due on ${timeText(due)}`}.
      </p>
      <ClassChoice />
    </Message>
  )
}
