import { useState } from 'react'
import { validatePolicy, type ClassPolicies } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Button } from '../../../design/index.ts'
import { Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Loading, Stale } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { TIME_ZONE } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { useParts } from '../use-parts.ts'
import { useView } from '../../staff/view.ts'
import styles from './dates.module.css'
import { applyPolicyEdit, policyToRow, withTyped, type Row } from '../../staff/date-edits.ts'
import { SaveDialog } from './SaveDialog.tsx'
import { TermTable } from './TermTable.tsx'
import { FillColumn, MoveDates, TakeRules } from './Tools.tsx'

const FORM = 'term'

/** [SC25] The whole term in one table. */
export function Dates() {
  const { id, path, canEdit, reload } = useClass()
  const { data: policies, problem, reload: reloadPolicies } = useResource<ClassPolicies>(`${path}/policies`)
  const [edits, setEdits] = useView(id, 'edits')
  const [step, setStep] = useState<'editing' | 'saving' | 'saved'>('editing')
  const allParts = useParts()
  if (policies === undefined) return <Loading what="the dates" problem={problem} />
  const parts = allParts.map((part) => ({ ...part, lessons: part.lessons.filter(({ lesson }) => lesson in policies) }))
  const tools = {
    // A lesson that has left the course changes only by its own fields.
    parts: parts.filter(({ lessons }) => lessons.some(({ isRetired }) => !isRetired)),
    rowAt: (lesson: string): Row => ({ ...policyToRow(policies[lesson]!), ...edits[lesson]?.typed }),
    onType: (changes: Record<string, Partial<Row>>) => setEdits(withTyped(edits, policies, changes)),
  }
  const count = Object.keys(edits).length
  const nonsense = parts
    .flatMap(({ lessons }) => lessons)
    .map(({ lesson, title }) => {
      const typed = edits[lesson]?.typed
      return typed ? validatePolicy(applyPolicyEdit(policies[lesson]!, typed), title) : ''
    })
    .find((text) => text !== '')
  const saved = () => {
    setEdits({})
    closeDialog(() => setStep('saved'))
    reloadPolicies()
    reload()
  }
  return (
    <>
      <div className={styles.tools}>
        <p className={common.soft}>
          Times are in {TIME_ZONE}. Late work keeps the given percentage of its points. With a daily penalty, that
          percentage is the minimum.
        </p>
        {canEdit && (
          <div className={common.end}>
            <FillColumn {...tools} />
            <MoveDates {...tools} />
            <TakeRules {...tools} />
          </div>
        )}
      </div>
      <Stale problem={problem} />
      <form
        id={FORM}
        onSubmit={(event) => {
          event.preventDefault()
          if (count > 0) setStep('saving')
        }}
      >
        <TermTable {...tools} parts={parts} policies={policies} edits={edits} onEdit={setEdits} />
      </form>
      {canEdit && (
        <div className={styles.bar}>
          <Problem text={step === 'saving' ? '' : (nonsense ?? '')} />
          <p role="status">
            {count > 0
              ? `${plural(count, 'lesson')} changed, not saved yet`
              : step === 'saved'
                ? 'Saved.'
                : 'No changes'}
          </p>
          {count > 0 && (
            <Confirm
              opener="Discard"
              title="Discard your changes?"
              button="Discard them"
              onConfirm={async () => setEdits({})}
            >
              The table goes back to the saved rules.
            </Confirm>
          )}
          <Button variant="primary" type="submit" form={FORM} aria-disabled={count === 0}>
            Review and save
          </Button>
        </div>
      )}
      {step === 'saving' && (
        <SaveDialog
          policies={policies}
          onConflict={reloadPolicies}
          onSaved={saved}
          onClose={() => setStep('editing')}
        />
      )}
    </>
  )
}
