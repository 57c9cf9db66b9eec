import { isolate } from '../../offline/adapters/isolate.ts'
import { isIsolatedPage } from '../../offline/adapters/isolated-address.ts'
import { account } from '../../../lab/adapters/web-container-account.ts'

/** Does what WebContainers need before the page is shown. Returns false in a window that was opened only to sign in. */
export async function prepareForContainers(): Promise<boolean> {
  if ((await account?.catch(() => null))?.isBusy) return false
  if (isIsolatedPage(location)) await isolate()
  return true
}
