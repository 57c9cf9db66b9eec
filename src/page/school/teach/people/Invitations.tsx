import { useState } from 'react'
import type { Role } from '../../../../contract/school.ts'
import { plural } from '../../../../lib/plural.ts'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Card, DownloadButton, useDownload } from '../../staff/controls.tsx'
import styles from '../../staff/teach.module.css'
import { dayText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { countRosterPlaces, type RosterProps } from './roster.ts'

const WHO: Record<Role, string> = {
  learner: 'Anybody with this link can join as a learner',
  assistant: 'This link makes one person an assistant',
  instructor: 'This link makes one person an instructor',
}

/** The ways into a class. */
export function Invitations({ roster, onChange }: RosterProps) {
  const school = useSchool()
  const path = `${useClass().path}/invitations`
  const [made, setMade] = useState<{ link: string; expires: number; role: Role } | null>(null)
  const invite = (role: Role) => async () => {
    setMade({ role, ...(await school.request<{ link: string; expires: number }>('POST', path, { role })) })
    onChange()
  }
  const withdraw = async () => {
    await school.request('DELETE', path)
    setMade(null)
    onChange()
  }
  const who = (role: Role) =>
    role === 'learner' && roster.isRosterOnly && countRosterPlaces(roster) > 0
      ? 'Those on the roster who use single sign-on can join with this link'
      : WHO[role]
  const download = useDownload()
  const hasFreePlaces = roster.notJoined.length + roster.claims.length > 0
  return (
    <Card title="Invitations">
      {hasFreePlaces && (
        <>
          <p>Send everybody on the roster their own link, for example by mail merge. Each link works once.</p>
          <div>
            <DownloadButton onPress={() => download(`${path}.csv`, 'personal-links.csv', 'POST').then(onChange)}>
              Download personal links
            </DownloadButton>
          </div>
        </>
      )}
      <div className={styles.row}>
        <Form button="Invite learners" isPrimary={!hasFreePlaces} onSubmit={invite('learner')} />
        <Form button="Invite an assistant" onSubmit={invite('assistant')} />
        <Form button="Invite an instructor" onSubmit={invite('instructor')} />
      </div>
      {made !== null && (
        <div role="status" className={styles.stack}>
          <p>
            {who(made.role)} until {dayText(made.expires)}. Copy it now: it is not shown again.
          </p>
          <code className={styles.secret}>{made.link}</code>
        </div>
      )}
      <p className={styles.soft}>
        An assistant sees everything that you see, but can only mark, comment, answer and supervise.
      </p>
      {roster.invitations > 0 && (
        <div>
          <Confirm
            opener={`Withdraw ${plural(roster.invitations, 'link')}`}
            title="Withdraw all invitation links?"
            button="Withdraw them"
            onConfirm={withdraw}
          >
            All invitation links stop working, including personal links. Current members stay in the class.
          </Confirm>
        </div>
      )}
    </Card>
  )
}
