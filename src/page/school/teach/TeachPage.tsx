import { useEffect } from 'react'
import { useLocation } from 'wouter'
import type { ClassOverview } from '../../../contract/school-teach.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Badge, Tabs, Toasts, type TabItem } from '../../design/index.ts'
import { Defences } from '../defences/Defences.tsx'
import { Sittings } from '../exams/Sittings.tsx'
import { ClassPlatform } from '../lti/ClassPlatform.tsx'
import { SchoolPage } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useAccount } from '../use-school.ts'
import { classAddress } from '../staff/addresses.ts'
import { ClassBadges } from './ClassBadges.tsx'
import { Loading, Stale, Warning } from '../staff/controls.tsx'
import { Dates } from './dates/Dates.tsx'
import { Grades } from './grades/Grades.tsx'
import { ClassHistory } from './History.tsx'
import { Lessons } from './lessons/Lessons.tsx'
import { Marking } from './marking/Marking.tsx'
import { Overview } from './overview/Overview.tsx'
import { People } from './people/People.tsx'
import { Scheme } from './scheme/Scheme.tsx'
import { Settings } from './Settings.tsx'
import styles from '../staff/teach.module.css'
import { ClassContext, REFRESH_MS, type TaughtClass } from '../staff/use-class.ts'
import { isEdited, restoreTyped, setView, useView } from '../staff/view.ts'

/** A class as its staff see it. */
export function TeachPage({ classId, tab }: { classId: string; tab: string | undefined }) {
  const path = `/api/classes/${classId}`
  const account = useAccount()
  const { name = 'Your class', role, isArchived = false } = account?.classes.find(({ id }) => id === classId) ?? {}
  const [, goTo] = useLocation()
  const items = useTabs(classId, tab)
  const selected = items.find(({ id }) => id === tab)?.id ?? 'overview'
  const poll = selected === 'overview' ? () => REFRESH_MS : undefined
  const { data: overview, problem, reload } = useResource<ClassOverview>(`${path}/overview`, poll)
  useEffect(() => void (account && restoreTyped(account.id, classId)), [account, classId])
  useEffect(() => setView(classId, { tab: selected }), [classId, selected])

  const select = (id: string) => {
    goTo(classAddress(classId, id), { replace: true })
    if (id === 'overview') reload()
  }
  const show: TaughtClass['show'] = (id, filters = {}) => {
    setView(classId, filters)
    goTo(classAddress(classId, id))
    // The button that led here is about to go.
    document.querySelectorAll<HTMLElement>('main [role=tab]')[items.findIndex((item) => item.id === id)]?.focus()
  }
  const isInstructor = role === 'instructor'
  const canEdit = isInstructor && !isArchived
  return (
    <SchoolPage title={name} isWide>
      {overview === undefined ? (
        <Loading what="the class" problem={problem} />
      ) : (
        <ClassContext value={{ id: classId, name, path, isInstructor, isArchived, canEdit, overview, reload, show }}>
          <Stale problem={problem} />
          {isArchived && (
            <Warning>
              This class is archived, so nothing in it can change. An instructor can bring it back, under Settings.
            </Warning>
          )}
          <Tabs
            label="Views"
            className={styles.tabs!}
            items={items}
            selected={selected}
            onSelect={select}
            tools={role === 'assistant' && <Badge>Assistant</Badge>}
          />
        </ClassContext>
      )}
      <Toasts />
    </SchoolPage>
  )
}

function useTabs(classId: string, tab: string | undefined): TabItem[] {
  // The sittings of an exam that has left the course are still at this tab's address.
  const hasExam = useAppStores().cards.some(({ isExam }) => isExam) || tab === 'exams'
  const [edits] = useView(classId, 'edits')
  const [scheme] = useView(classId, 'scheme')
  const [drafts] = useView(classId, 'drafts')
  const unsaved = <Badge meaning="degraded">not saved</Badge>
  return [
    { id: 'overview', title: 'Overview', content: <Overview /> },
    { id: 'grades', title: 'Grades', content: <Grades /> },
    {
      id: 'marking',
      title: 'Marking',
      extra: Object.keys(drafts).length > 0 && tab !== 'marking' && unsaved,
      content: <Marking />,
    },
    { id: 'lessons', title: 'Lessons', content: <Lessons /> },
    { id: 'dates', title: 'Dates', extra: Object.keys(edits).length > 0 && unsaved, content: <Dates /> },
    { id: 'scheme', title: 'Scheme', extra: isEdited(scheme) && unsaved, content: <Scheme /> },
    { id: 'people', title: 'People', content: <People /> },
    ...(hasExam ? [{ id: 'exams', title: 'Exams', content: <Sittings classId={classId} /> }] : []),
    { id: 'defences', title: 'Defences', content: <Defences /> },
    { id: 'certificates', title: 'Certificates', content: <ClassBadges /> },
    { id: 'platform', title: 'Platform', content: <ClassPlatform classId={classId} /> },
    { id: 'history', title: 'History', content: <ClassHistory /> },
    { id: 'settings', title: 'Settings', content: <Settings /> },
  ].map((item) => ({ ...item, content: <div className={styles.tab}>{item.content}</div> }))
}
