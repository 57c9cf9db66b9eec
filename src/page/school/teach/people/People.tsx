import type { Roster } from '../../../../contract/school-teach.ts'
import { useResource } from '../../use-resource.ts'
import { Loading, Stale } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { Groups } from './Groups.tsx'
import { Invitations } from './Invitations.tsx'
import { Members } from './Members.tsx'
import styles from './people.module.css'
import { RosterCard } from './RosterCard.tsx'

export function People() {
  const { path, canEdit, reload: reloadOverview } = useClass()
  const { data: roster, problem, reload } = useResource<Roster>(`${path}/members`)
  if (roster === undefined) return <Loading what="the people" problem={problem} />
  const onChange = () => {
    reload()
    reloadOverview()
  }
  return (
    <>
      <Stale problem={problem} />
      <div className={styles.people}>
        <div className={common.stack}>
          {canEdit && <Invitations roster={roster} onChange={reload} />}
          <RosterCard roster={roster} onChange={onChange} />
          <Groups roster={roster} onChange={onChange} />
        </div>
        <Members roster={roster} onChange={onChange} />
      </div>
    </>
  )
}
