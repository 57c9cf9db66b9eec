import { useState } from 'react'
import type { Provider } from '../../../contract/school-accounts.ts'
import { Form, Problem, SchoolPage } from '../parts.tsx'
import { Confirm } from '../staff/Confirm.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import styles from './account.module.css'
import { Fields, HintedField, Tick } from './fields.tsx'

const PATH = '/api/oidc/provider'

/** [SC71] Where the owner registers the college's OpenID provider. */
export function ProviderPage() {
  const school = useSchool()
  const { data: provider, problem, reload } = useResource<Provider | null>(PATH)
  const [secret, setSecret] = useState('')
  const [status, setStatus] = useState('')
  const change = async (method: string, values: unknown, done: string) => {
    setStatus('')
    await school.request(method, PATH, values)
    setSecret('')
    setStatus(done)
    reload()
  }
  const save = (values: Record<string, string>) =>
    change(
      'PUT',
      { ...values, isDomainRequired: 'isDomainRequired' in values },
      'Saved. To test the client secret, link your own account under School, Signing in.',
    )
  return (
    <SchoolPage title="Your college’s sign-in">
      <Problem text={problem} />
      {provider !== undefined && (
        <>
          <p>
            People can join and sign in through your college’s OpenID Connect provider. Register the school there as a
            web application, with this redirect URI:{' '}
            <code className={styles.address}>{`${location.origin}/oidc/callback`}</code>
          </p>
          <Form key={provider?.issuer} button="Save the provider" isPrimary onSubmit={save}>
            <Fields>
              <HintedField
                label="Name"
                hint="The button says “Sign in with” and this name."
                name="name"
                required
                defaultValue={provider?.name}
              />
              <HintedField
                label="Issuer"
                hint="For example, https://login.college.example. Linked accounts are tied to this issuer."
                name="issuer"
                type="url"
                required
                defaultValue={provider?.issuer}
              />
              <HintedField
                label="Client ID"
                hint="If you change the client ID, people may have to link their accounts again."
                name="clientId"
                required
                autoComplete="off"
                defaultValue={provider?.clientId}
              />
              <HintedField
                label="Client secret"
                hint={provider ? 'Leave empty to keep the saved secret.' : 'The secret is never shown again.'}
                name="clientSecret"
                type="password"
                required={provider === null}
                autoComplete="new-password"
                value={secret}
                onChange={({ target }) => setSecret(target.value)}
              />
              <HintedField
                label="Claim with the student number (optional)"
                hint="Without this claim, learners are matched to the roster by verified email address."
                name="numberClaim"
                defaultValue={provider?.numberClaim}
              />
              <HintedField
                label="Your college’s email domains (optional)"
                hint="Addresses in these domains count as verified. Entra ID needs this. Leave empty if people can edit their address."
                name="domains"
                defaultValue={provider?.domains}
              />
              <Tick
                name="isDomainRequired"
                label="Admit only accounts from these domains"
                hint="With Google, this blocks personal accounts."
                defaultChecked={provider?.isDomainRequired}
              />
              <HintedField
                label="Further scopes (optional)"
                hint="The school always asks for openid, profile and email."
                name="scopes"
                defaultValue={provider?.scopes}
              />
            </Fields>
          </Form>
          <p role="status">{status}</p>
          {provider !== null && (
            <div>
              <Confirm
                opener="Remove the provider"
                title={`Remove ${provider.name}?`}
                button="Remove"
                onConfirm={() => change('DELETE', undefined, 'Removed.')}
              >
                Anyone with no other way to sign in will need a recovery code. Accounts keep their links, which work
                again if you register the same issuer.
              </Confirm>
            </div>
          )}
        </>
      )}
    </SchoolPage>
  )
}
