import type { Account, AccountSettings, AccountWindow } from '../../runtime/webcontainer/account.ts'

/**
 * Reads <meta name="webcontainer-api-key"> and <meta name="webcontainer-client-id">. Most sites have neither, and load
 * no code for them.
 */
const metaOf = (name: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content || undefined
export const settings: AccountSettings = {
  apiKey: metaOf('webcontainer-api-key'),
  clientId: metaOf('webcontainer-client-id'),
}

export const hasApiKey = settings.apiKey !== undefined

/** The page's account, read when the page starts; null if the site has none. */
export const account: Promise<Account> | null =
  settings.apiKey === undefined && settings.clientId === undefined ? null : open()

async function open(): Promise<Account> {
  const [api, { openAccount }] = await Promise.all([
    import('@webcontainer/api'),
    import('../../runtime/webcontainer/account.ts'),
  ])
  return openAccount(api, settings, ownWindow(), (words) => console.warn(words))
}

const KEY = 'faultline:webcontainer-sign-in'

const ownWindow = (): AccountWindow => ({
  get href() {
    return location.href
  },
  replace: (href) => history.replaceState(null, '', href),
  open: (href) => window.open(href, '_blank', 'popup,width=620,height=600') !== null,
  leave(words) {
    document.body.textContent = words
    window.close()
  },
  get isForSignIn() {
    return sessionStorage.getItem(KEY) !== null
  },
  set isForSignIn(value) {
    if (value) sessionStorage.setItem(KEY, 'yes')
    else sessionStorage.removeItem(KEY)
  },
})
