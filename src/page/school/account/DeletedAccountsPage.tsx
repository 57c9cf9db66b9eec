import type { DeletedAccount } from '../../../contract/school.ts'
import { Problem, SchoolPage } from '../parts.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import { dayText } from '../staff/times.ts'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import styles from './account.module.css'
import { Row } from './fields.tsx'

const PATH = '/api/deleted-accounts'

/** [SC17] Where the owner erases what classes keep of deleted accounts. */
export function DeletedAccountsPage() {
  const school = useSchool()
  const { data: accounts, problem, reload } = useResource<DeletedAccount[]>(PATH)
  return (
    <SchoolPage title="Deleted accounts">
      <Problem text={problem} />
      {accounts !== undefined && (
        <p>
          When somebody deletes their account, their classes keep the records behind their grades until you erase them.{' '}
          {accounts.length === 0 && 'No class has such records.'}
        </p>
      )}
      <ul className={styles.list}>
        {accounts?.map(({ id, name, deleted, classes }) => (
          <Row key={id} title={name} detail={[`Deleted on ${dayText(deleted)}`, ...classes].join(' · ')}>
            <Confirm
              opener="Erase"
              label={`Erase the records of ${name}`}
              title={`Erase the records of ${name}?`}
              button="Erase for good"
              onConfirm={() => school.request('DELETE', `${PATH}/${id}`).then(reload)}
            >
              This removes their name, submissions, exams and grades from every class. If they rejoin, their attempts
              are reset. This cannot be undone.
            </Confirm>
          </Row>
        ))}
      </ul>
    </SchoolPage>
  )
}
