import { useState } from 'react'
import { Link } from 'wouter'
import type { SignInResponse } from '../../contract/school.ts'
import { Dialog } from '../design/Dialog.tsx'
import styles from './account/account.module.css'
import { SharedTick, USERNAME } from './account/fields.tsx'
import { goToProvider } from './account/provider-login.ts'
import { useProviderName } from './account/ProviderSignIn.tsx'
import { Field, Form, SchoolPage, Section } from './parts.tsx'
import { signInWithPasskey } from './passkeys.ts'
import { RecoveryCodes } from './RecoveryCodes.tsx'
import { useResource } from './use-resource.ts'
import { useSchool } from './use-school.ts'

export function SignInPage({ then }: { then: string }) {
  const open = useResource<{ id: string; name: string }[]>('/api/open-classes').data ?? []
  return (
    <SchoolPage title="Sign in">
      <SignIn then={then} />
      <Section title="New here?">
        <p>Open the invitation link that your instructor has sent you{open.length > 0 ? ', or join a class:' : '.'}</p>
        {open.map(({ id, name }) => (
          <p key={id}>
            <Link href={`/school/join/${id}`}>{name}</Link>
          </p>
        ))}
      </Section>
    </SchoolPage>
  )
}

/** [SC1] `then`: the address to go to afterwards. */
export function SignIn({ then }: { then: string }) {
  const school = useSchool()
  const [isShared, setShared] = useState(school.isShared)
  const provider = useProviderName()
  const [codes, setCodes] = useState<readonly string[]>()
  const enter = (session: SignInResponse) => {
    school.keep({ ...session, isShared })
    if (session.recoveryCodes) setCodes(session.recoveryCodes)
    else school.restartAt(then)
  }
  const by = (way: string) => (values: Record<string, string>) =>
    school.request<SignInResponse>('POST', `/api/sessions/${way}`, { ...values, isShort: isShared }).then(enter)
  // [SC141] The school's first page then asks for a password.
  const goOn = () => school.restartAt('/school')
  if (codes)
    return (
      <Dialog title="You are signed in. Save your new recovery codes" role="alertdialog" isOpen onClose={goOn}>
        <div className={styles.stack}>
          <RecoveryCodes codes={codes} onSaved={goOn} />
        </div>
      </Dialog>
    )
  return (
    <>
      <SharedTick isShared={isShared} onChange={setShared} />
      <div className={styles.row}>
        <Form
          button="Sign in with a passkey"
          isPrimary={provider === undefined}
          onSubmit={() => signInWithPasskey(school, isShared).then(enter)}
        />
        {provider !== undefined && (
          <Form
            button={`Sign in with ${provider}`}
            isPrimary
            onSubmit={() => goToProvider(school, { kind: 'sign-in', path: then, isShared })}
          />
        )}
      </div>
      <Section title="With a password or a code">
        <Form button="Use the password" onSubmit={by('password')}>
          <div className={styles.pair}>
            <Field {...USERNAME} label="Username" />
            <Field label="Password" name="password" type="password" required autoComplete="current-password" />
          </div>
        </Form>
        <Form button="Use the code" onSubmit={by('recovery')}>
          <div className={styles.pair}>
            <Field label="Or type a recovery code" name="code" required autoComplete="off" spellCheck={false} />
          </div>
        </Form>
      </Section>
    </>
  )
}
