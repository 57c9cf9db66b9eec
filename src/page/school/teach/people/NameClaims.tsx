import { plural } from '../../../../lib/plural.ts'
import { useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Tick } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { formatRosterIds, type RosterProps } from './roster.ts'

/** [SC179] Lets an instructor give places to the learners who have joined under their names. */
export function NameClaims({ roster: { claims }, onChange }: RosterProps) {
  const school = useSchool()
  const { path } = useClass()
  const requestOf = ({ reason: _reason, ...ticked }: Record<string, string>) =>
    ['PUT', `${path}/roster/claims`, { learners: Object.keys(ticked) }] as const
  const confirm = (ticked: Record<string, string>) => school.request(...requestOf(ticked)).finally(onChange)
  const fields = (
    <div className={common.stack}>
      {claims.map(({ learner, entry }) => (
        <Tick key={learner.id} name={learner.id} label={entry.name} hint={formatRosterIds(entry)} defaultChecked />
      ))}
    </div>
  )
  return (
    <div>
      <Confirm
        opener={`Confirm ${plural(claims.length, 'place')}…`}
        title="Are these learners who they say they are?"
        button="Give them their places"
        fields={fields}
        preview={requestOf}
        onConfirm={confirm}
      >
        These learners joined under names on the roster. Confirming gives each that entry’s student number, and any
        exceptions in grading.yaml. If you are unsure of somebody, send them their personal link instead.
      </Confirm>
    </div>
  )
}
