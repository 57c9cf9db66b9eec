import { useState } from 'react'
import type { SignInMethods } from '../../../contract/school-accounts.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'
import { Form, Problem, Section } from '../parts.tsx'
import { addPasskey } from '../passkeys.ts'
import { RecoveryCodes } from '../RecoveryCodes.tsx'
import { SignIn } from '../SignIn.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import { dayText, timeText } from '../staff/times.ts'
import { useResource } from '../use-resource.ts'
import { useAction, useSchool } from '../use-school.ts'
import styles from './account.module.css'
import { Fields, NewPassword, Row } from './fields.tsx'
import { goToProvider } from './provider-login.ts'

/** `change` sends a request, and then shows the account as it is. */
interface Props {
  ways: SignInMethods
  change(method: string, path: string, body?: unknown): Promise<void>
}

/** [SC72] The parts of the account's page about what signs it in. */
export function SigningIn() {
  const school = useSchool()
  const { data: ways, problem, reload } = useResource<SignInMethods>('/api/account/ways-in')
  const [isAdded, setAdded] = useState(false)
  const change: Props['change'] = (method, path, body) => school.request(method, path, body).then(reload)
  const add = async () => {
    await addPasskey(school)
    setAdded(true)
    reload()
  }
  return (
    <>
      <Section title="Signing in">
        <Problem text={problem} />
        {ways && !ways.canChange && <SignInAgain />}
        {ways && (
          <ul className={styles.list}>
            <ProviderRow ways={ways} change={change} />
            <Passkeys ways={ways} change={change} />
            <Password ways={ways} change={change} />
            <Codes left={ways.recoveryCodes} onChange={reload} />
          </ul>
        )}
        <Form button="Add a passkey on this device" onSubmit={add} />
        {isAdded && <p role="status">The passkey was added.</p>}
      </Section>
      {ways && <Sessions ways={ways} change={change} />}
    </>
  )
}

/** [SC140] */
function SignInAgain() {
  const [isOpen, setOpen] = useState(false)
  return (
    <div className={styles.row}>
      <p className={styles.soft}>To change how you sign in, or to delete your account, first confirm that it is you.</p>
      <Button size="sm" onPress={() => setOpen(true)}>
        Sign in again
      </Button>
      {isOpen && (
        <Dialog title="Sign in again" size="md" isOpen onClose={() => setOpen(false)}>
          <div className={styles.stack}>
            <p>If you came from a learning platform, open the school from there again instead.</p>
            <SignIn then="/school" />
          </div>
        </Dialog>
      )}
    </div>
  )
}

function RowAction({ text, label, action }: { text: string; label?: string; action(): Promise<unknown> }) {
  const { isBusy, problem, run } = useAction()
  return (
    <>
      <Button size="sm" aria-label={label} aria-busy={isBusy} onPress={() => !isBusy && run(action)}>
        {text}
      </Button>
      <Problem text={problem} />
    </>
  )
}

function ProviderRow({ ways: { provider }, change }: Props) {
  const school = useSchool()
  if (provider === null) return null
  const { name, isLinked } = provider
  return (
    <Row title={name} detail={isLinked ? 'Linked: you can sign in with it.' : 'Link this account to sign in with it.'}>
      {isLinked ? (
        <Confirm
          opener="Unlink"
          label={`Unlink ${name}`}
          title={`Unlink ${name}?`}
          button="Unlink"
          onConfirm={() => change('DELETE', '/api/account/oidc')}
        >
          You will no longer be able to sign in to this school with that account.
        </Confirm>
      ) : (
        <RowAction text="Link" label={`Link ${name}`} action={() => goToProvider(school, { kind: 'link' })} />
      )}
    </Row>
  )
}

const Passkeys = ({ ways, change }: Props) =>
  ways.passkeys.map(({ id, browser, created, used }) => {
    const title = browser === '' ? 'Passkey' : `Passkey from ${browser}`
    const added = `Added on ${dayText(created)}`
    return (
      <Row key={id} title={title} detail={used === null ? added : `${added} · last used ${timeText(used)}`}>
        <Confirm
          opener="Remove"
          label={`Remove: ${title}, ${added.toLowerCase()}`}
          title="Remove this passkey?"
          button="Remove the passkey"
          onConfirm={() => change('DELETE', `/api/account/passkeys/${id}`)}
        >
          This passkey will stop working on every device. If you have lost a device, also end its session under Your
          devices.
        </Confirm>
      </Row>
    )
  })

function Password({ ways: { username, hasOnlyCodes, canChange }, change }: Props) {
  const [step, setStep] = useState<'idle' | 'choosing' | 'saved'>(hasOnlyCodes && canChange ? 'choosing' : 'idle')
  const save = (values: unknown) => change('PUT', '/api/account/password', values).then(() => setStep('saved'))
  const verb = username === null ? 'Set' : 'Change'
  return (
    <Row title="Password" detail={username === null ? 'No password set.' : `Your username is ${username}`}>
      <span role="status">{step === 'saved' && username !== null && 'Saved.'}</span>
      <Button size="sm" aria-label={`${verb} your password`} onPress={() => setStep('choosing')}>
        {verb}
      </Button>
      {username !== null && (
        <Confirm
          opener="Remove"
          label="Remove your password"
          title="Remove your password?"
          button="Remove the password"
          onConfirm={() => change('DELETE', '/api/account/password')}
        >
          Your password will stop working, and somebody else can take your username.
        </Confirm>
      )}
      {step === 'choosing' && (
        <Dialog title={`${verb} your password`} isOpen onClose={() => setStep('idle')}>
          <div className={styles.stack}>
            {hasOnlyCodes && (
              <p>Only recovery codes can sign you in now. Choose a password, or close this and add a passkey.</p>
            )}
            {username !== null && <p>This signs you out on your other devices.</p>}
            <Form button="Save the password" isPrimary onSubmit={save}>
              <Fields>
                <NewPassword username={username ?? ''} />
              </Fields>
            </Form>
          </div>
        </Dialog>
      )}
    </Row>
  )
}

function Codes({ left, onChange }: { left: number; onChange(): void }) {
  const school = useSchool()
  const [codes, setCodes] = useState<readonly string[] | null>(null)
  const replace = () => school.request<string[]>('POST', '/api/account/recovery-codes').then(setCodes).then(onChange)
  return (
    <Row title="Recovery codes" detail={`You have ${left === 0 ? 'none' : left} left.`}>
      <RowAction text={left === 0 ? 'Get recovery codes' : 'Replace my recovery codes'} action={replace} />
      {codes !== null && (
        <Dialog title="Save your recovery codes" role="alertdialog" isOpen onClose={() => setCodes(null)}>
          <div className={styles.stack}>
            <RecoveryCodes codes={codes} onSaved={() => setCodes(null)} />
          </div>
        </Dialog>
      )}
    </Row>
  )
}

function Sessions({ ways: { sessions }, change }: Props) {
  return (
    <Section title="Your devices">
      <ul className={styles.list}>
        {sessions.map(({ id, browser, used, isCurrent, isShort }) => {
          const title = browser || 'An unknown browser'
          const use = isCurrent ? 'This browser' : used === null ? 'No use recorded' : `Last used ${timeText(used)}`
          return (
            <Row key={id} title={title} detail={isShort ? `${use} · ends after four idle hours` : use}>
              {!isCurrent && (
                <RowAction
                  text="End the session"
                  label={`End the session: ${title}, ${use}`}
                  action={() => change('DELETE', `/api/account/sessions/${id}`)}
                />
              )}
            </Row>
          )
        })}
      </ul>
      {sessions.length > 1 && (
        <>
          <p className={styles.soft}>If you have lost a device, also remove its passkey, or change your password.</p>
          <Form button="Sign out everywhere else" onSubmit={() => change('DELETE', '/api/account/sessions')} />
        </>
      )}
    </Section>
  )
}
