import { useCallback, useState, type ReactNode } from 'react'
import { isDefenceId } from '../../../../contract/school-defences.ts'
import type { MarkingList, MarkState } from '../../../../contract/school-marking.ts'
import type { ClassScheme } from '../../../../contract/school-scheme.ts'
import { plural } from '../../../../lib/plural.ts'
import { useAppStores } from '../../../shared/hooks.tsx'
import { useLoaded } from '../../../shared/use-loaded.ts'
import { Badge, Button } from '../../../design/index.ts'
import { useResource } from '../../use-resource.ts'
import { useSchool } from '../../use-school.ts'
import { Loading, Select, Stale } from '../../staff/controls.tsx'
import { numberedName } from '../../staff/format-text.ts'
import { ReleaseDialog } from '../scheme/SchemeDialog.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { draftKeyOf, useView } from '../../staff/view.ts'
import { RubricDialog } from './RubricDialog.tsx'
import { StrandedMarks } from './StrandedMarks.tsx'
import { Work } from './Work.tsx'

const STATES: Record<MarkState, string> = { unmarked: '', marked: ' ✓', outdated: ' (handed in again)' }

/** [SC117] Marking one lesson's submissions, one after the other. */
export function Marking() {
  const { id, overview } = useClass()
  const { cards } = useAppStores()
  const [view, setView] = useView(id, 'marking')
  const lessons = overview.lessons.filter(
    ({ lesson }) => !isDefenceId(lesson) && !cards.find((card) => card.id === lesson)?.isSitting,
  )
  const toMark = overview.attention.find(({ kind }) => kind === 'unmarked')?.lesson
  // The first choice stays, even when nothing is left to mark there.
  const [first] = useState(toMark ?? (lessons.findLast(({ grades }) => grades.count > 0) ?? lessons[0])?.lesson)
  const lesson = view.lesson || first
  if (lesson === undefined) return <p>The class has no lesson with code to mark.</p>
  const choice = (
    <Select label="Lesson" value={lesson} onChange={({ target }) => setView({ lesson: target.value, learner: '' })}>
      {lessons.map(({ lesson: one, title, grades }) => (
        <option key={one} value={one}>
          {title} {grades.count > 0 && `(${plural(grades.count, 'grade')})`}
        </option>
      ))}
    </Select>
  )
  return <MarkLesson lesson={lesson} choice={choice} />
}

function MarkLesson({ lesson, choice }: { lesson: string; choice: ReactNode }) {
  const school = useSchool()
  const { id, path, canEdit, overview, reload } = useClass()
  const [view, setView] = useView(id, 'marking')
  const [drafts] = useView(id, 'drafts')
  const load = useCallback(
    async () => ({ lesson, list: await school.request<MarkingList>('GET', `${path}/marking/${lesson}`) }),
    [school, path, lesson],
  )
  const { data, problem, reload: reloadList } = useLoaded(load)
  const list = data?.lesson === lesson ? data.list : undefined
  const scheme = useResource<ClassScheme>(`${path}/scheme`)
  const [dialog, setDialog] = useState<'rubric' | 'release' | null>(null)
  const [hasStepped, setStepped] = useState(false)
  const entries = list?.entries ?? []
  const chosen = entries.find(({ learner, partners }) => [learner, ...partners].some((one) => one.id === view.learner))
  const entry = chosen ?? entries.find(({ state }) => state !== 'marked') ?? entries[0]
  const marked = entries.filter(({ state }) => state === 'marked').length
  const unsaved = entries.filter((one) => one !== entry && draftKeyOf(drafts, lesson, one) in drafts)
  const isWaiting = overview.lessons.some((one) => one.lesson === lesson && one.waiting > 0)
  const own = scheme.data?.lessons.find((one) => one.lesson === lesson)
  const goTo = (learner: string, takesFocus: boolean) => {
    setView({ lesson, learner })
    setStepped(takesFocus)
  }
  const step = (by: number) => goTo(entries.at((entries.indexOf(entry!) + by) % entries.length)!.learner.id, true)
  const refresh = () => {
    reloadList()
    scheme.reload()
    reload()
  }
  // Other markers have gone on meanwhile, so the next is chosen from a fresh list.
  const goOn = async () => {
    const fresh = (await load()).list.entries
    const at = fresh.findIndex(({ learner }) => learner.id === entry!.learner.id)
    goTo(([...fresh.slice(at + 1), ...fresh].find(({ state }) => state !== 'marked') ?? entry!).learner.id, true)
    refresh()
  }
  const stay = () => {
    goTo(entry!.learner.id, hasStepped)
    refresh()
  }
  const onClose = () => setDialog(null)
  return (
    <>
      <div className={common.row}>
        {choice}
        {entry && (
          <>
            <Select label="Learner" value={entry.learner.id} onChange={({ target }) => goTo(target.value, false)}>
              {entries.map(({ learner, partners, state }) => (
                <option key={learner.id} value={learner.id}>
                  {numberedName(learner)}
                  {partners.length > 0 && ' and their group'}
                  {unsaved.some((one) => one.learner === learner) ? ' (not saved)' : STATES[state]}
                </option>
              ))}
            </Select>
            <Button onPress={() => step(-1)}>Previous</Button>
            <Button onPress={() => step(1)}>Next</Button>
            <p className={common.aside} role="status">
              {marked} of {entries.length} marked{' '}
              {unsaved.length > 0 && <Badge meaning="degraded">{unsaved.length} not saved</Badge>}{' '}
              {own && <Badge>{own.held > 0 ? 'Results held back' : 'Learners see their marks'}</Badge>}
            </p>
          </>
        )}
        {canEdit && list && (
          <div className={common.end}>
            <Button variant={list.rubric ? 'secondary' : 'primary'} onPress={() => setDialog('rubric')}>
              {list.rubric ? 'Edit the rubric' : 'Write a rubric'}
            </Button>
            {own !== undefined && own.held > 0 && (
              <Button
                variant={marked === entries.length ? 'primary' : 'secondary'}
                onPress={() => setDialog('release')}
              >
                Release the results…
              </Button>
            )}
          </div>
        )}
      </div>
      {list === undefined ? <Loading what="the submissions" problem={problem} /> : <Stale problem={problem} />}
      {list && <StrandedMarks lesson={lesson} list={list} />}
      {list?.rubric === null && (
        <p className={common.soft}>Without a rubric, you can comment on the code, but give it no points.</p>
      )}
      {list && !entry && (
        <p>
          {isWaiting
            ? 'The submissions are still waiting for automatic grading.'
            : 'Nobody has a graded submission in this lesson yet.'}
        </p>
      )}
      {list && entry && (
        <Work
          key={`${lesson} ${entry.learner.id}`}
          lesson={lesson}
          list={list}
          entry={entry}
          takesFocus={hasStepped}
          onSaved={goOn}
          onStay={stay}
          onStep={step}
        />
      )}
      {dialog === 'rubric' && list && (
        <RubricDialog
          lesson={lesson}
          list={list}
          isReleased={own?.release === 'at-once'}
          onSaved={refresh}
          onClose={onClose}
        />
      )}
      {dialog === 'release' && scheme.data && (
        <ReleaseDialog path={path} saved={scheme.data} lesson={lesson} onSaved={refresh} onClose={onClose} />
      )}
    </>
  )
}
