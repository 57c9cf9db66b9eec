import { useState } from 'react'
import { MAX_DROPPED, MAX_WEIGHT, type LessonScheme } from '../../../../contract/scheme.ts'
import type { ClassScheme, SchemeChange } from '../../../../contract/school-scheme.ts'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import { Button } from '../../../design/index.ts'
import { Field, Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { Loading, Stale } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { useParts } from '../use-parts.ts'
import { isEdited, useView } from '../../staff/view.ts'
import { Changes } from './Changes.tsx'
import { ReleaseDialog, SchemeDialog } from './SchemeDialog.tsx'
import { SchemeRow } from './SchemeRow.tsx'
import styles from './scheme.module.css'

const HEADINGS = ['Lesson', 'Counts as', 'Weight', 'Learners get their results', 'Group work']

/** An edit that leaves nothing changed is dropped. */
function withEdit(
  edits: SchemeChange,
  saved: ClassScheme['lessons'][number],
  change: Partial<LessonScheme>,
): SchemeChange {
  const { [saved.lesson]: earlier, ...others } = edits.lessons ?? {}
  const differing = Object.entries({ ...earlier, ...change }).filter(
    ([key, value]) => value !== saved[key as keyof LessonScheme],
  )
  return {
    ...edits,
    lessons: { ...others, ...(differing.length > 0 && { [saved.lesson]: Object.fromEntries(differing) }) },
  }
}

/** Names the first weight that the school would refuse; '' if there is none. */
function findBadWeight(edits: SchemeChange, { lessons }: ClassScheme): string {
  const bad = lessons.find(({ lesson }) => {
    const weight = edits.lessons?.[lesson]?.weight
    return weight !== undefined && !(weight > 0 && weight <= MAX_WEIGHT)
  })
  return bad
    ? `The weight of “${bad.title}” must be above 0, and at most ${MAX_WEIGHT}. If it should not count, choose Practice.`
    : ''
}

/** [SC110] [SC111] How the lessons count towards the total, and when their results are released. */
export function Scheme() {
  const { id, path, canEdit, reload } = useClass()
  const { data: saved, problem, reload: reloadScheme } = useResource<ClassScheme>(`${path}/scheme`)
  const [edits, setEdits] = useView(id, 'scheme')
  const parts = useParts()
  /** The lesson whose results are to be released, or '' to review the edits. */
  const [asked, setAsked] = useState<string | null>(null)
  if (saved === undefined) return <Loading what="the scheme" problem={problem} />
  const dropLowest = edits.dropLowest ?? saved.dropLowest
  const setDropLowest = (count: number) =>
    setEdits({ lessons: edits.lessons ?? {}, ...(count !== saved.dropLowest && { dropLowest: count }) })
  const onSaved = () => {
    if (asked === '') setEdits({})
    reloadScheme()
    reload()
  }
  const undated = saved.lessons.filter(
    ({ lesson, due, counts, isRetired }) =>
      due === null && !isRetired && (edits.lessons?.[lesson]?.counts ?? counts) === 'normal',
  )
  const badWeight = findBadWeight(edits, saved)
  const dialog = { path, saved, onSaved, onClose: () => setAsked(null) }
  return (
    <>
      <Stale problem={problem} />
      <div className={common.row}>
        <Field
          label="Lowest grades to drop"
          type="number"
          min={0}
          max={MAX_DROPPED}
          disabled={!canEdit}
          value={Number.isNaN(dropLowest) ? '' : dropLowest}
          onChange={({ target }) => setDropLowest(target.valueAsNumber)}
        />
        <p className={common.aside}>
          A total includes lessons whose results are released, if they are due or have no deadline. A weight multiplies
          a lesson’s points and its maximum.
        </p>
        {canEdit && undated.length > 1 && undated.length < saved.lessons.length && (
          <Button
            size="sm"
            onPress={() => setEdits(undated.reduce((all, one) => withEdit(all, one, { counts: 'practice' }), edits))}
          >
            Count the {undated.length} undated lessons as practice
          </Button>
        )}
      </div>
      <div className={styles.scroller} role="group" aria-label="The scheme" tabIndex={0}>
        <table className={styles.table}>
          <ColumnHeads titles={HEADINGS} />
          {parts.map((part) => (
            <tbody key={part.id}>
              <tr>
                <th scope="rowgroup" colSpan={HEADINGS.length}>
                  {part.title}
                </th>
              </tr>
              {saved.lessons
                .filter(({ lesson }) => part.lessons.some((one) => one.lesson === lesson))
                .map((one) => (
                  <SchemeRow
                    key={one.lesson}
                    saved={one}
                    edit={edits.lessons?.[one.lesson]}
                    onEdit={(change) => setEdits(withEdit(edits, one, change))}
                    onRelease={() => setAsked(one.lesson)}
                  />
                ))}
            </tbody>
          ))}
        </table>
      </div>
      {isEdited(edits) && (
        <div className={styles.bar}>
          <Button variant="primary" isDisabled={badWeight !== ''} onPress={() => setAsked('')}>
            Review and save
          </Button>
          <Button onPress={() => setEdits({})}>Discard the changes</Button>
          <Problem text={badWeight} />
        </div>
      )}
      {asked === '' && (
        <SchemeDialog
          {...dialog}
          title="Save the scheme?"
          button="Save the scheme"
          done="The scheme is saved."
          change={edits}
        >
          <Changes saved={saved} edits={edits} />
        </SchemeDialog>
      )}
      {asked && <ReleaseDialog {...dialog} lesson={asked} />}
    </>
  )
}
