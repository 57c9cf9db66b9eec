import { useState } from 'react'
import type { Role } from '../../../../contract/school.ts'
import type { Member } from '../../../../contract/school-teach.ts'
import { Badge } from '../../../design/index.ts'
import { Field } from '../../parts.tsx'
import { useAccount, useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Options, Select, Tick } from '../../staff/controls.tsx'
import type { ActionRequest } from '../../staff/effects/FormEffect.tsx'
import common from '../../staff/teach.module.css'
import { dayText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { accommodationText, joinWithDots } from '../../staff/format-text.ts'
import { Leaving } from './Leaving.tsx'
import styles from './people.module.css'
import { formatRosterIds, type RosterProps } from './roster.ts'
import { StandingExtension } from './StandingExtension.tsx'

const ROLES: Record<Role, string> = { learner: 'Learner', assistant: 'Assistant', instructor: 'Instructor' }

interface MemberProps extends RosterProps {
  member: Member
  hasRoster: boolean
}

export function MemberRow(props: MemberProps) {
  const { member, hasRoster, onChange } = props
  const { name, role, joined, deleted, entry } = member
  const school = useSchool()
  const { path: ofClass, isInstructor, canEdit } = useClass()
  const isOwner = useAccount()?.isOwner
  const isClaiming = props.roster.claims.some(({ learner }) => learner.id === member.id)
  const [code, setCode] = useState('')
  const path = `${ofClass}/members/${member.id}`
  const recover = async () => setCode((await school.request<{ code: string }>('POST', `${path}/recovery-code`)).code)
  return (
    <li>
      <div>
        <b>{name}</b> {role !== 'learner' && <Badge>{ROLES[role]}</Badge>}{' '}
        {role === 'learner' && hasRoster && entry === null && (
          <Badge meaning="degraded">{isClaiming ? 'Place not confirmed' : 'Not on the roster'}</Badge>
        )}{' '}
        {deleted !== null && <Badge>Account deleted on {dayText(deleted)}</Badge>}
        <p className={common.soft}>
          {joinWithDots(
            entry !== null && entry.name !== name && `On the roster as ${entry.name}`,
            entry !== null && formatRosterIds(entry),
            `Joined ${dayText(joined)}`,
            member.group ?? false,
            accommodationText(member.accommodation),
          )}
        </p>
        {code !== '' && (
          <p role="status">
            This code signs them in once. They should then add a passkey or password:{' '}
            <code className={common.secret}>{code}</code>
          </p>
        )}
      </div>
      {isInstructor && (role !== 'instructor' || isOwner) && (
        <div className={styles.actions}>
          {canEdit && <EditMember path={path} {...props} />}
          {canEdit && role === 'learner' && <StandingExtension path={path} member={member} onChange={onChange} />}
          {role === 'learner' && (
            <Confirm
              opener="Recovery code"
              label={`Recovery code for ${name}`}
              title={`Issue a recovery code for ${name}?`}
              button="Issue the code"
              onConfirm={recover}
            >
              This signs them out everywhere, and their passkeys, password, college sign-in and earlier codes stop
              working. Whoever has the new code gets the account, so verify who is asking.
            </Confirm>
          )}
          {canEdit && <Leaving path={path} member={member} onChange={onChange} />}
        </div>
      )}
    </li>
  )
}

function EditMember({ path, member, hasRoster, roster, onChange }: MemberProps & { path: string }) {
  const school = useSchool()
  const [isLearner, place] = [member.role === 'learner', member.entry?.id ?? '']
  // In this order, because only a learner's name can be corrected.
  const requestsOf = ({
    name = member.name,
    entry = place,
    role = member.role,
    confirmsName,
  }: Record<string, string>) => {
    const requests: ActionRequest[] = []
    if (name !== member.name || entry !== place || confirmsName)
      requests.push(['PUT', path, { name, entry: entry || null, confirmsName: Boolean(confirmsName) }])
    if (role !== member.role) requests.push(['PUT', `${path}/role`, { role }])
    return requests
  }
  const save = async (values: Record<string, string>) => {
    try {
      for (const request of requestsOf(values)) await school.request(...request)
    } finally {
      onChange()
    }
  }
  const fields = (
    <div className={common.fields}>
      {isLearner && <Field label="Name" name="name" required defaultValue={member.name} />}
      {isLearner && !member.isNameConfirmed && member.entry === null && (
        <Tick
          name="confirmsName"
          label="This is their real name"
          hint="The learner chose this name, so entries for it in grading.yaml apply only once you confirm it."
        />
      )}
      {isLearner && hasRoster && <PlaceField roster={roster} member={member} />}
      {member.deleted === null && (
        <Select label="Role" name="role" defaultValue={member.role}>
          <Options of={Object.entries(ROLES)} />
        </Select>
      )}
    </div>
  )
  return (
    <Confirm
      opener="Edit"
      label={`Edit ${member.name}`}
      title={member.name}
      button="Save"
      fields={fields}
      preview={(values) => requestsOf(values).at(-1) ?? null}
      onConfirm={save}
    >
      {isLearner && 'This renames their account, so the name changes in every class and on new certificates. '}
      Assistants and instructors see everybody’s work and the withheld checks, and have no grades.
    </Confirm>
  )
}

function PlaceField({
  roster: { members, notJoined, claims, former },
  member,
}: Pick<MemberProps, 'roster' | 'member'>) {
  const taken = [...members, ...former].flatMap(({ id, entry }) => (entry && id !== member.id ? [entry] : []))
  const groups = {
    Theirs: member.entry ? [member.entry] : [],
    Free: [...claims.map(({ entry }) => entry), ...notJoined],
    'Taken by somebody else, who would lose it': taken,
  }
  return (
    <Select label="Place on the roster" name="entry" defaultValue={member.entry?.id ?? ''}>
      <option value="">None</option>
      {Object.entries(groups).map(
        ([label, entries]) =>
          entries.length > 0 && (
            <optgroup key={label} label={label}>
              <Options
                of={entries.map((entry) => [entry.id, joinWithDots(entry.name, entry.studentNumber || entry.email)])}
              />
            </optgroup>
          ),
      )}
    </Select>
  )
}
