import type { Account, AccountSettings } from '../../../runtime/webcontainer/account.ts'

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
  const [api, { openAccount }, { ownWindow }] = await Promise.all([
    import('@webcontainer/api'),
    import('../../../runtime/webcontainer/account.ts'),
    import('./account-window.ts'),
  ])
  return openAccount(api, settings, ownWindow(), (words) => console.warn(words))
}
