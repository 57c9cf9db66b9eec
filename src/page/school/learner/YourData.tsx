import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import type { Account, KeptRecords } from '../../../contract/school.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, saveAs } from '../../design/index.ts'
import styles from '../account/account.module.css'
import { Field, Form, Problem, SchoolPage, Section } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'

/** The part of the account's page about what the school holds. */
export function YourData({ account }: { account: Account }) {
  const school = useSchool()
  const work = useAppStores().schoolWork!
  const { isSaved, problem, refused, guestWork } = useStore(work.store)
  const [isDeleting, setDeleting] = useState(false)
  // This is where people sign out, perhaps from a computer to which they will not return.
  useEffect(() => void work.sync(), [work])
  const download = async () => {
    await work.sync()
    saveAs('my-school-data.json', await (await school.send('GET', '/api/account/data')).blob(), 'application/json')
  }
  return (
    <Section title="Your data">
      <p role="status">
        {problem !== '' || Object.keys(refused).length > 0
          ? 'Some of your work may be only in this browser.'
          : isSaved
            ? 'Your drafts and progress are saved at the school, and follow you to other devices.'
            : 'Saving your drafts and progress at the school…'}
      </p>
      {guestWork === 'declined' && (
        <Form button="Add the work from before I signed in" onSubmit={work.bringGuestWork} />
      )}
      <Form button="Download all my data" onSubmit={download} />
      <div>
        <Button onPress={() => setDeleting(true)}>Delete my account…</Button>
      </div>
      {isDeleting && <DeleteDialog account={account} onClose={() => setDeleting(false)} />}
    </Section>
  )
}

/** [SC17] */
function DeleteDialog({ account, onClose }: { account: Account; onClose(): void }) {
  const school = useSchool()
  const work = useAppStores().schoolWork!
  const { data: kept, problem } = useResource<KeptRecords>('/api/account/deletion')
  const remove = async ({ name }: Record<string, string>) => {
    await school.request('POST', '/api/account/deletion', { name })
    await work.erase()
    await school.signOut('/school/deleted')
  }
  return (
    <Dialog title="Delete your account?" size="md" isOpen onClose={onClose}>
      <div className={styles.stack}>
        <p>
          This deletes your drafts, your progress and your passkeys and password from the school, withdraws your signed
          certificates, and erases all your work from this browser, including playground projects.{' '}
          <b>It cannot be undone.</b> To keep your work, first <Link href="/progress">download a backup</Link>.
        </p>
        <Problem text={problem} />
        {kept && (
          <>
            <Kept classes={kept.classes} />
            <Form button="Delete my account for good" onSubmit={remove}>
              <Field label={`To confirm, type your name: ${account.name}`} name="name" required autoComplete="off" />
            </Form>
          </>
        )}
      </div>
    </Dialog>
  )
}

const Kept = ({ classes }: KeptRecords) =>
  classes.length === 0 ? (
    <p>No class has grades based on your work or your decisions, so the school keeps nothing.</p>
  ) : (
    <>
      <p>
        These classes keep your name, what you handed in, your exams and grades, and the decisions made about you or by
        you:
      </p>
      <ul>
        {classes.map((name, i) => (
          <li key={i}>{name}</li>
        ))}
      </ul>
      <p>
        Only the school’s owner can erase those records. Until then, they are restored if you rejoin, and the attempts
        that you have used still count.
      </p>
    </>
  )

export const DeletedPage = () => (
  <SchoolPage title="Your account was deleted">
    <p>
      Your work is gone from this browser. The school has only the records that your classes keep, if any, and its owner
      can erase those.
    </p>
    <p>
      On other devices that you have used, clear this site’s data in the browser’s settings. You can also remove the
      passkey or the password from your password manager.
    </p>
  </SchoolPage>
)
