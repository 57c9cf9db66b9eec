import type { ContainerApi } from './api.ts'

/**
 * Settings for sites with a StackBlitz account: the site's own key, or its OAuth client, with which users sign in to
 * their accounts.
 */
export interface AccountSettings {
  apiKey?: string | undefined
  clientId?: string | undefined
}

/** The browser window for the sign-in. */
export interface AccountWindow {
  readonly href: string
  /** Changes the address without loading a page. */
  replace(href: string): void
  /** Opens a window. Returns false if the browser blocks it. */
  open(href: string): boolean
  /** Replaces the page with a text, and closes the window if the browser allows it. */
  leave(words: string): void
  /** Whether this window was opened for signing in. The value survives a visit to another site. */
  isForSignIn: boolean
}

export interface Account {
  /** Whether this window is only here for signing in, so that it shows no page. */
  isBusy: boolean
  /** Signs the user in, if necessary. Labs need no account and start meanwhile. */
  signIn(): void
}

const SIGN_IN = '#webcontainer-sign-in'

/**
 * Prepares the account. The package requires this once per page and before the first boot (AuthAPI in its typings),
 * because the address may contain the code with which StackBlitz sends the user back. That address must not have a
 * fragment (RFC 6749, 3.1.2), but the page's addresses do. So the sign-in happens in a separate window without a
 * fragment, and the package informs the other windows.
 */
export function openAccount(
  api: Pick<ContainerApi, 'auth' | 'configureAPIKey'>,
  { apiKey, clientId }: AccountSettings,
  own: AccountWindow,
  tell: (words: string) => void,
): Account {
  if (apiKey !== undefined) api.configureAPIKey(apiKey)
  if (clientId === undefined) return { isBusy: false, signIn: () => {} }
  const { auth } = api
  const bare = own.href.replace(/[?#].*$/, '')
  const begins = own.href.endsWith(SIGN_IN)
  if (begins) own.replace(bare)
  const state = auth.init({ clientId, scope: '' })
  const failed = ({ error, description }: { error: string; description: string }): void =>
    tell(`The sign-in to WebContainers failed: ${description || error}. Labs run without an account.`)
  auth.on('auth-failed', failed)
  if (state.status === 'auth-failed') failed(state)
  const isBusy = begins || own.isForSignIn
  if (isBusy) {
    own.isForSignIn = begins && state.status === 'need-auth'
    if (own.isForSignIn) auth.startAuthFlow()
    else if (state.status === 'authorized')
      void auth.loggedIn().then(() => own.leave('You are signed in to WebContainers. You can close this window.'))
    else own.leave('You are not signed in to WebContainers. Labs run without an account. You can close this window.')
  }
  return {
    isBusy,
    signIn() {
      if (state.status === 'need-auth' && !own.open(`${bare}${SIGN_IN}`))
        tell(
          'The browser blocked the WebContainers sign-in window. Allow pop-ups, and reload the page. Labs run without an account.',
        )
    },
  }
}
