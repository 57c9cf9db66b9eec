import type { IssuedBadge, Offer } from '../../../contract/school-teach.ts'
import { Problem, Section } from '../parts.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import styles from '../staff/teach.module.css'
import { dayText } from '../staff/times.ts'
import { useResource } from '../use-resource.ts'
import { useAccount, useSchool } from '../use-school.ts'

/** [SC27] The signed certificates that a learner has, can ask for, or has yet to earn in a class. */
export function Certificates({ classId }: { classId: string }) {
  const school = useSchool()
  const name = useAccount()?.name
  const { data: offers = [], problem, reload } = useResource<Offer[]>(`/api/classes/${classId}/offers`)
  const ask = (offer: string) => school.request('POST', `/api/classes/${classId}/badges`, { offer }).then(reload)
  return (
    <Section title="Signed certificates">
      <Problem text={problem} />
      <ul className={styles.list}>
        {offers.map(({ id, title, lessons, missing, badge }) =>
          badge !== null ? (
            <Held key={id} title={title} badge={badge} onChange={reload} />
          ) : (
            <li key={id}>
              <div>
                <b>{title}</b>
                <p className={styles.soft}>{progressText(title, lessons, missing)}</p>
              </div>
              {missing.length === 0 && (
                <Confirm
                  opener="Get the certificate"
                  label={`Get the certificate for ${title}`}
                  title={`Get your certificate for “${title}”?`}
                  button="Sign and publish it"
                  onConfirm={() => ask(id)}
                >
                  The certificate shows your name, <bdi>{name}</bdi>, and your points. Anybody with its link or number
                  can see and verify it, but it is not listed publicly. You can withdraw it at any time.
                </Confirm>
              )}
            </li>
          ),
        )}
      </ul>
    </Section>
  )
}

/** Besides lessons, the certificate itself can be missing: its class may hold it back. */
function progressText(title: string, lessons: number, missing: Offer['missing']): string {
  const held = missing.at(-1)?.title === title ? missing.at(-1) : undefined
  const left = missing.filter((one) => one !== held)
  const [next] = left
  if (next !== undefined)
    return `${lessons - left.length} of ${lessons} passed. Next: “${next.title}” (${next.reason}).`
  return held ? `Not available yet: ${held.reason}.` : 'You have earned this certificate.'
}

/** Somebody who has left a class can still reach and withdraw its certificates. */
export function FormerCertificates() {
  const classes = useAccount()?.classes ?? []
  const { data = [], reload } = useResource<IssuedBadge[]>('/api/account/badges')
  const former = data.filter(({ links, classId }) => links !== null && !classes.some(({ id }) => id === classId))
  return former.length === 0 ? null : (
    <Section title="Certificates from earlier classes">
      <ul className={styles.list}>
        {former.map((badge) => (
          <Held key={badge.id} title={badge.title} badge={badge} onChange={reload} />
        ))}
      </ul>
    </Section>
  )
}

function Held({ title, badge, onChange }: { title: string; badge: IssuedBadge; onChange(): void }) {
  const school = useSchool()
  const { links, revoked } = badge
  return (
    <li>
      <div>
        <b>{title}</b>
        <p className={styles.soft}>
          {revoked === null
            ? `Issued on ${dayText(badge.issued)}.`
            : `Your instructor has revoked your certificate for “${badge.title}”: ${revoked}`}
        </p>
        {links !== null && revoked === null && (
          <p className={styles.row}>
            <a href={links.certificate}>Certificate to print</a>
            <a href={links.verify}>Public address</a>
            <a href={links.badge} download="badge.svg">
              Open Badge
            </a>
          </p>
        )}
      </div>
      {links !== null && title === badge.title && (
        <Confirm
          opener="Withdraw"
          label={`Withdraw the certificate for ${title}`}
          title="Withdraw this certificate?"
          button="Withdraw it"
          onConfirm={() => school.request('DELETE', `/api/account/badges/${badge.id}`).then(onChange)}
        >
          The certificate’s link will stop working, and any copies that you have shared will be invalid.
          {revoked === null && ' A new certificate would have a different number.'}
        </Confirm>
      )}
    </li>
  )
}
