import { browserSupportsWebAuthn } from '@simplewebauthn/browser'
import { useCallback, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { Invitation, SignInResponse } from '../../contract/school.ts'
import { useLoaded } from '../shared/use-loaded.ts'
import { Button } from '../design/index.ts'
import styles from './account/account.module.css'
import { Fields, NewPassword, SharedTick, Tick } from './account/fields.tsx'
import { goToProvider } from './account/provider-login.ts'
import { useProviderName } from './account/ProviderSignIn.tsx'
import { Field, Form, Problem, SchoolPage, Section } from './parts.tsx'
import { createAccount } from './passkeys.ts'
import { RecoveryCodes } from './RecoveryCodes.tsx'
import { SignIn } from './SignIn.tsx'
import { useAccount, useSchool } from './use-school.ts'

const VERBS = { learner: 'Join', assistant: 'Assist in', instructor: 'Teach' }

const titleOf = ({ role, className }: Invitation): string =>
  role === 'owner' ? 'Become this school’s owner' : `${VERBS[role]} ${className}`

const TERMS: Partial<Record<Invitation['role'], string>> = {
  learner: 'Your instructor will see what you hand in, and your results and files when you press Check.',
  assistant:
    'As an assistant, you will see the class’s work and grades. You can write comments, and mark work by its rubric, which counts towards its grade. You cannot change deadlines or override grades.',
}

const ROSTERS = {
  only: 'Only people on this class’s roster can join. To join, open the personal link that your instructor has sent you, or ask them for it.',
  'also-others':
    'If your instructor has sent you a personal link, open that instead. It links your account to the class’s roster.',
}

/** [SC1] Where an invitation's link leads. */
export function JoinPage({ code }: { code: string }) {
  const school = useSchool()
  const [account, provider] = [useAccount(), useProviderName()]
  const [, goTo] = useLocation()
  const [codes, setCodes] = useState<readonly string[] | null>(null)
  const { data: invitation, problem } = useLoaded(
    useCallback(() => school.request<Invitation>('POST', '/api/invitations/preview', { code }), [school, code]),
  )
  const accept = async () => {
    await school.request('POST', '/api/invitations/accept', { code })
    await school.refresh()
    const joined = school.store
      .getState()
      .account?.classes.find(({ id }) => !account?.classes.some((one) => one.id === id))
    if (joined) school.chooseClass(joined.id)
    goTo('/school')
  }

  if (codes !== null)
    return (
      <SchoolPage title="Save your recovery codes">
        <RecoveryCodes codes={codes} onSaved={() => school.restartAt('/school')} />
      </SchoolPage>
    )
  if (invitation === undefined)
    return (
      <SchoolPage title="Your invitation">
        <Problem text={problem} />
        {problem !== '' && <Link href="/school">Go to the school</Link>}
      </SchoolPage>
    )
  return (
    <SchoolPage title={titleOf(invitation)}>
      {invitation.role in TERMS && <p>{TERMS[invitation.role]}</p>}
      {invitation.invitee !== null && <p>This link is only for {invitation.invitee}, and works once.</p>}
      {invitation.roster !== null && (
        <p>
          {ROSTERS[invitation.roster]}
          {provider !== undefined && ` If you sign in with ${provider}, you do not need a personal link.`}
        </p>
      )}
      {account === null ? (
        <SignedOut code={code} invitation={invitation} onCreated={setCodes} />
      ) : (
        <>
          <Form button={`Accept as ${account.name}`} isPrimary onSubmit={accept} />
          {invitation.roster !== null && <ViaProvider code={code} isShared={school.isShared} />}
        </>
      )}
    </SchoolPage>
  )
}

/** [SC176] The provider vouches for a student number or an address, which finds a place on the roster. */
function ViaProvider({ code, isShared, isPrimary = false }: { code: string; isShared: boolean; isPrimary?: boolean }) {
  const [school, provider] = [useSchool(), useProviderName()]
  const signIn = () => goToProvider(school, { kind: 'sign-in', path: '/school', isShared, code })
  return provider !== undefined && <Form button={`Continue with ${provider}`} isPrimary={isPrimary} onSubmit={signIn} />
}

interface Joining {
  code: string
  invitation: Invitation
  onCreated(recoveryCodes: readonly string[]): void
}

function SignedOut(joining: Joining) {
  const [hasAccount, setHasAccount] = useState(false)
  return (
    <>
      {hasAccount ? <SignIn then={`/school/join/${joining.code}`} /> : <NewAccount {...joining} />}
      <Section title={hasAccount ? 'New here?' : 'Already have an account?'}>
        <div>
          <Button onPress={() => setHasAccount(!hasAccount)}>
            {hasAccount ? 'Create an account' : 'Sign in with it'}
          </Button>
        </div>
      </Section>
    </>
  )
}

function NewAccount({ code, invitation, onCreated }: Joining) {
  const school = useSchool()
  const [isShared, setShared] = useState(school.isShared)
  const provider = useProviderName()
  const [way, setWay] = useState(browserSupportsWebAuthn() ? 'passkey' : 'password')
  const create = async ({ way: _way, ...values }: Record<string, string>) => {
    const who = { ...values, code, isShort: isShared }
    const session = await (way === 'passkey'
      ? createAccount(school, who)
      : school.request<SignInResponse>('POST', '/api/accounts/password', who))
    school.keep({ ...session, isShared })
    onCreated(session.recoveryCodes ?? [])
  }
  const choice = (value: string) => ({
    type: 'radio',
    name: 'way',
    checked: way === value,
    onChange: () => setWay(value),
  })
  return (
    <>
      {(provider !== undefined || invitation.roster !== 'only') && (
        <SharedTick isShared={isShared} onChange={setShared} />
      )}
      <ViaProvider code={code} isShared={isShared} isPrimary />
      {invitation.roster !== 'only' && (
        <Section title={provider === undefined ? 'Create an account' : 'Or create an account here'}>
          <Form button="Create my account" isPrimary={provider === undefined} onSubmit={create}>
            <Fields>
              <Field
                label="Your full name"
                name="name"
                required
                autoComplete="name"
                defaultValue={invitation.invitee ?? ''}
              />
              <fieldset className={styles.choices}>
                <legend>How will you sign in?</legend>
                <Tick
                  {...choice('passkey')}
                  label="With a passkey"
                  hint={
                    isShared
                      ? 'Save the passkey on your phone or a security key, not on this computer.'
                      : 'You sign in with your fingerprint, your face or your device’s PIN.'
                  }
                />
                <Tick {...choice('password')} label="With a password" hint="A password works on any computer." />
              </fieldset>
              {way === 'password' && <NewPassword />}
            </Fields>
          </Form>
        </Section>
      )}
    </>
  )
}
