import { useState } from 'react'
import type { RosterEntry } from '../../../../contract/school-teach.ts'
import { Badge, Button } from '../../../design/index.ts'
import { Problem } from '../../parts.tsx'
import { useAction, useSchool } from '../../use-school.ts'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import styles from './people.module.css'
import { formatRosterIds } from './roster.ts'

/** [SC177] Somebody on the roster who has not joined, and may have lost their link. */
export function UnjoinedRow({ entry }: { entry: RosterEntry }) {
  const school = useSchool()
  const { path, canEdit } = useClass()
  const { problem, run } = useAction()
  const [link, setLink] = useState('')
  const invite = async () => {
    const body = { role: 'learner', entry: entry.id }
    setLink((await school.request<{ link: string }>('POST', `${path}/invitations`, body)).link)
  }
  return (
    <li>
      <div>
        <b>{entry.name}</b> <Badge meaning="degraded">Not joined</Badge>
        <p className={common.soft}>{formatRosterIds(entry)}</p>
        {link !== '' && (
          <p role="status">
            Anyone who opens this link joins as this learner, so send it only to them:{' '}
            <code className={common.secret}>{link}</code>
          </p>
        )}
        <Problem text={problem} />
      </div>
      {canEdit && (
        <div className={styles.actions}>
          <Button size="sm" aria-label={`Personal link for ${entry.name}`} onPress={() => run(invite)}>
            Personal link
          </Button>
        </div>
      )}
    </li>
  )
}
