import type { ProviderLogin } from '../../../contract/school-accounts.ts'
import type { SignInResponse } from '../../../contract/school.ts'
import { tryWebStorage } from '../../shared/stores/storage/storage.ts'
import type { SchoolClient } from '../../shared/stores/school/client.ts'

const KEY = 'faultline:oidc-login'

/** What a visit to the college's provider is for. `path`: the address to go to afterwards. `code`: an invitation. */
type Purpose = { kind: 'link' } | { kind: 'sign-in'; path: string; isShared: boolean; code?: string }

interface Login {
  purpose: Purpose
  proof: string
}

/** [SC71] Leaves for the provider. Only this tab keeps the proof, so no other can finish the sign-in. */
export async function goToProvider(school: SchoolClient, purpose: Purpose): Promise<void> {
  const { url, proof } = await (purpose.kind === 'link'
    ? school.request<ProviderLogin>('POST', '/api/account/oidc/logins')
    : school.request<ProviderLogin>('POST', '/api/oidc/logins', { isShort: purpose.isShared }))
  if (!tryWebStorage(() => sessionStorage.setItem(KEY, JSON.stringify({ purpose, proof })) ?? true))
    throw new Error('Your browser blocks this site’s storage. Allow it in the browser’s settings to sign in.')
  location.assign(url)
}

/** Returns the sign-in that this tab has begun. React may discard a render, so reading it does not use it up. */
export const getPendingLogin = (): Login | null =>
  tryWebStorage(() => JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Login | null) ?? null

export async function finishLogin(school: SchoolClient, login: Login | null, response: string): Promise<void> {
  if (login === null) throw new Error('This sign-in has expired, or began in another tab. Sign in again.')
  sessionStorage.removeItem(KEY)
  const { purpose, proof } = login
  if (purpose.kind === 'link') {
    await school.request('PUT', '/api/account/oidc', { proof, response })
    return school.restartAt('/school')
  }
  const { code, isShared, path } = purpose
  const body = { proof, response, code, isShort: isShared }
  school.keep({ ...(await school.request<SignInResponse>('POST', '/api/sessions/oidc', body)), isShared })
  school.restartAt(path)
}
