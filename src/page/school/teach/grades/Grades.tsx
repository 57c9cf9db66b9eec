import { X } from 'lucide-react'
import { useState } from 'react'
import { GRADES_PAGE_SIZE, type GradePage, type Person } from '../../../../contract/school-teach.ts'
import { Button } from '../../../design/index.ts'
import { Field } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { Loading, Options, Pager, Select, Stale } from '../../staff/controls.tsx'
import { LessonDialog } from '../lesson/LessonDialog.tsx'
import common from '../../staff/teach.module.css'
import { REFRESH_MS, useClass, useLessonTitle } from '../../staff/use-class.ts'
import { useParts } from '../use-parts.ts'
import { useSettled } from '../../staff/use-settled.ts'
import { useView } from '../../staff/view.ts'
import { Downloads } from './Downloads.tsx'
import { GradeTable } from './GradeTable.tsx'
import { LearnerDialog } from './LearnerDialog.tsx'

const ALL = '/all'
const TOTALS =
  'A lesson counts in the total once it is due or, without a deadline, once it opens. Learners see the same total.'

/** [SC23] The gradebook, a page at a time. */
export function Grades() {
  const { id, path, reload } = useClass()
  const [view, setView] = useView(id, 'grades')
  const { from, passedOnly } = view
  const [parts, titleOf, find] = [useParts(), useLessonTitle(), useSettled(view.find)]
  const query = new URLSearchParams({ find, from: String(from), passedOnly })
  const loaded = useResource<GradePage>(`${path}/grades?${query}`, () => REFRESH_MS)
  const { data: page, problem } = loaded
  const lessons = useColumns(passedOnly, view.columns, page)
  const [opened, setOpened] = useState<{ lesson: string; learner: Person | undefined } | null>(null)
  const dialog = {
    onChange() {
      loaded.reload()
      reload()
    },
    onClose: () => setOpened(null),
  }
  return (
    <>
      <div className={common.row}>
        <Field
          label="Find a learner"
          type="search"
          placeholder="Name, student number or email"
          value={view.find}
          onChange={({ target }) => setView({ ...view, find: target.value, from: 0 })}
        />
        {passedOnly === '' ? (
          <Select
            label="Lessons"
            value={view.columns}
            onChange={({ target }) => setView({ ...view, columns: target.value })}
          >
            <option value="">Current lessons</option>
            <option value={ALL}>All</option>
            <Options of={parts.map((part) => [part.id, part.title])} />
          </Select>
        ) : (
          <Button icon={<X aria-hidden="true" />} onPress={() => setView({ ...view, passedOnly: '', from: 0 })}>
            Show everybody
          </Button>
        )}
        <Downloads />
      </div>
      {passedOnly !== '' && (
        <p>Showing learners who passed the checks of “{titleOf(passedOnly)}”, and have not handed it in.</p>
      )}
      {page === undefined ? (
        <Loading what="the grades" problem={problem} />
      ) : (
        <>
          <Stale problem={problem} />
          {page.rows.length > 0 ? (
            <GradeTable
              rows={page.rows}
              lessons={lessons}
              onOpen={(lesson, learner) => setOpened({ lesson, learner })}
            />
          ) : (
            <p role="status">
              {find + passedOnly === '' && from === 0 ? 'The class has no learners yet.' : 'Nobody matches.'}
            </p>
          )}
          {page.rows.length > 0 && <p className={common.soft}>{TOTALS}</p>}
          <Pager
            from={from}
            size={GRADES_PAGE_SIZE}
            shown={page.rows.length}
            total={page.found}
            onChange={(next) => setView({ ...view, from: next })}
          />
        </>
      )}
      {opened?.learner && <LearnerDialog learner={opened.learner} lesson={opened.lesson} {...dialog} />}
      {opened && !opened.learner && <LessonDialog lesson={opened.lesson} {...dialog} />}
    </>
  )
}

function useColumns(only: string, chosen: string, page: GradePage | undefined) {
  const [{ lessons, mistakes }, parts] = [useClass().overview, useParts()]
  if (only !== '') return lessons.filter(({ lesson }) => lesson === only)
  if (chosen !== '') return parts.find(({ id }) => id === chosen)?.lessons ?? lessons
  const begun = lessons.filter(
    ({ lesson, grades, excused, missing, waiting, passedOnly }) =>
      grades.count + excused + missing + waiting + passedOnly > 0 ||
      mistakes.some((one) => one.lesson === lesson) ||
      page?.rows.some(({ cells }) => lesson in cells),
  )
  return begun.length > 0 ? begun : (parts[0]?.lessons ?? [])
}
