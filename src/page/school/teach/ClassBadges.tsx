import type { ClassBadge, IssuedBadge } from '../../../contract/school-teach.ts'
import { Field, Problem, Section } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { Confirm } from '../staff/Confirm.tsx'
import styles from '../staff/teach.module.css'
import { dayText } from '../staff/times.ts'
import { useClass } from '../staff/use-class.ts'

function stateOf({ revoked, isReplaceable, links }: IssuedBadge): string {
  if (revoked !== null) return `${isReplaceable ? 'The learner may request a replacement. ' : ''}Revoked: ${revoked}`
  return links === null ? 'Withdrawn by its holder' : 'Valid'
}

/** [SC29] The certificates that a class's learners have asked for. */
export function ClassBadges() {
  const school = useSchool()
  const { path: ofClass, isInstructor } = useClass()
  const path = `${ofClass}/badges`
  const { data: badges, problem, reload } = useResource<ClassBadge[]>(path)
  return (
    <Section title="Signed certificates">
      <Problem text={problem} />
      {badges?.length === 0 && (
        <p>No certificates yet. Learners can request one when they have passed a part, the course or an exam.</p>
      )}
      <ul className={styles.list}>
        {badges?.map((badge) => (
          <li key={badge.id}>
            <div>
              <b>{badge.holder}</b>: {badge.title}
              <p className={styles.soft}>
                {dayText(badge.issued)} · {stateOf(badge)}
              </p>
              <Problem text={badge.problem && `${badge.problem} Revoke the certificate, or restore the points.`} />
            </div>
            {badge.links !== null && <a href={badge.links.verify}>Verify</a>}
            {isInstructor && badge.revoked === null && (
              <Confirm
                opener="Revoke"
                title={`Revoke the certificate of ${badge.holder}?`}
                button="Revoke it"
                fields={<Field label="Reason, which is public" name="reason" required />}
                onConfirm={(values) => school.request('POST', `${path}/${badge.id}/revocation`, values).then(reload)}
              >
                This is permanent, and a new certificate needs your approval. Do not put names in the reason.
              </Confirm>
            )}
            {isInstructor && badge.revoked !== null && !badge.isReplaceable && (
              <Confirm
                opener="Allow a new one"
                title={`Allow ${badge.holder} a new certificate?`}
                button="Allow it"
                onConfirm={() => school.request('POST', `${path}/${badge.id}/replacement`).then(reload)}
              >
                They can request a new certificate if their grades qualify. This one stays revoked.
              </Confirm>
            )}
          </li>
        ))}
      </ul>
    </Section>
  )
}
