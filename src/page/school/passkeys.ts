import { browserSupportsWebAuthn, startAuthentication, startRegistration } from '@simplewebauthn/browser'
import type { SignInResponse } from '../../contract/school.ts'
import type { SchoolClient } from '../shared/stores/school/client.ts'

type Registration = Parameters<typeof startRegistration>[0]['optionsJSON']
type Authentication = Parameters<typeof startAuthentication>[0]['optionsJSON']

/** Runs the browser's own dialog, and explains its errors. */
async function prompt<T>(ceremony: () => Promise<T>): Promise<T> {
  if (!browserSupportsWebAuthn()) throw new Error('This browser does not support passkeys. Use a password instead.')
  return ceremony().catch((error: Error) => {
    if (error.name === 'NotAllowedError')
      throw new Error('No passkey was used: the dialog was closed or timed out. Try again, or use a password.')
    if (error.name === 'InvalidStateError') throw new Error('This device already has a passkey for your account.')
    throw error
  })
}

/** `who` also has the fields of the form. */
export async function createAccount(
  school: SchoolClient,
  who: { code: string; isShort: boolean },
): Promise<SignInResponse> {
  const optionsJSON = await school.request<Registration>('POST', '/api/accounts/options', who)
  const credential = await prompt(() => startRegistration({ optionsJSON }))
  return school.request('POST', '/api/accounts', { ...who, credential })
}

export async function signInWithPasskey(school: SchoolClient, isShort: boolean): Promise<SignInResponse> {
  const optionsJSON = await school.request<Authentication>('POST', '/api/sessions/options')
  const credential = await prompt(() => startAuthentication({ optionsJSON }))
  return school.request('POST', '/api/sessions', { credential, isShort })
}

export async function addPasskey(school: SchoolClient): Promise<void> {
  const optionsJSON = await school.request<Registration>('POST', '/api/account/passkeys/options')
  const credential = await prompt(() => startRegistration({ optionsJSON }))
  await school.request('POST', '/api/account/passkeys', { credential })
}
