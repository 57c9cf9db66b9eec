import { useState } from 'react'
import { Link } from 'wouter'
import { useAppStores } from '../../shared/hooks.tsx'
import { Dialog } from '../../design/Dialog.tsx'
import { Form, Section } from '../parts.tsx'
import { useSchool } from '../use-school.ts'
import styles from './account.module.css'
import { Tick } from './fields.tsx'
import { useProviderName } from './ProviderSignIn.tsx'

/** [SC74] Nothing that is only in this browser is erased without a warning. */
export function SignOut() {
  const school = useSchool()
  const work = useAppStores().schoolWork!
  const provider = useProviderName()
  const [atRisk, setAtRisk] = useState<readonly string[]>([])
  /** Other tabs may go on working while the dialog is open, so it asks again about anything new. */
  async function erase(agreed: readonly string[] = []): Promise<void> {
    const onlyHere = await work.onlyHere()
    if (!onlyHere.every((what) => agreed.includes(what))) return setAtRisk(onlyHere)
    await work.erase()
    await school.signOut()
  }
  const signOut = ({ erases }: Record<string, string>) =>
    erases === undefined ? work.sync().then(() => school.signOut()) : erase()
  return (
    <Section title="Leaving this computer">
      <Form button="Sign out" onSubmit={signOut}>
        <Tick
          name="erases"
          label="Erase my work from this browser"
          hint="Otherwise, the next person here could read it. Your lessons’ latest files and your results come back when you sign in, but earlier versions and settings do not."
          defaultChecked={school.isShared}
        />
      </Form>
      {provider !== undefined && (
        <p className={styles.soft}>
          This does not sign you out of {provider}. On a shared computer, sign out there too.
        </p>
      )}
      {atRisk.length > 0 && (
        <Dialog title="Some work is only in this browser" size="md" isOpen onClose={() => setAtRisk([])}>
          <div className={styles.stack}>
            <p>This work is not saved at the school:</p>
            <ul>
              {atRisk.map((what) => (
                <li key={what}>{what}</li>
              ))}
            </ul>
            <p>
              You are still signed in. To take your work with you, first <Link href="/progress">download a backup</Link>
              .
            </p>
            <div className={styles.row}>
              <Form button="Keep it here and sign out" isPrimary onSubmit={() => school.signOut()} />
              <Form button="Erase it anyway" onSubmit={() => erase(atRisk)} />
            </div>
          </div>
        </Dialog>
      )}
    </Section>
  )
}
