import { useState } from 'react'
import type { Effect, ExceptionEffect } from '../../../../contract/school-actions.ts'
import { useAccount } from '../../use-school.ts'
import { Pager, Warning } from '../controls.tsx'
import common from '../teach.module.css'
import { ChangeTable, type ChangeRow } from './ChangeTable.tsx'
import { joinMove, listWarnings, summarise, toDeadlineRows, toRows } from './effect-text.ts'
import styles from './effects.module.css'
import type { Preview } from './use-preview.ts'

const PAGE_SIZE = 100

/** [SC114] What an action would do, or why the school would refuse it. */
export function ShownEffect({ effect, problem }: Preview<Effect & Partial<ExceptionEffect>>) {
  const classes = useAccount()?.classes
  const learners = joinMove(effect?.learners ?? [])
  const hasTwoClasses = learners.some(({ classId }) => classId !== learners[0]!.classId)
  const classNameOf = (classId: string) => (hasTwoClasses && classes?.find(({ id }) => id === classId)?.name) || ''
  const rows = [...toRows(learners, classNameOf), ...toDeadlineRows(effect?.deadlines ?? [])]
  const warnings = effect ? [...listWarnings(learners), ...effect.notes] : problem === '' ? [] : [problem]
  return (
    <div className={styles.effect} role="group" aria-label="Effect">
      <div className={styles.effect} aria-live="polite">
        {effect && <p>{summarise(learners)}</p>}
        {!effect && problem === '' && <p className={common.soft}>Working out the effect…</p>}
        {warnings.map((text) => (
          <Warning key={text}>{text}</Warning>
        ))}
      </div>
      {rows.length > 0 && <Rows rows={rows} />}
    </div>
  )
}

function Rows({ rows }: { rows: readonly ChangeRow[] }) {
  const [from, setFrom] = useState(0)
  const page = rows.slice(from, from + PAGE_SIZE)
  return (
    <>
      <ChangeTable label="What would change" headings={['Grade', 'Now', 'Afterwards']} rows={page} />
      <Pager from={from} size={PAGE_SIZE} shown={page.length} total={rows.length} onChange={setFrom} />
    </>
  )
}
