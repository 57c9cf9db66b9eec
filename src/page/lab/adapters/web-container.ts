import { auth, configureAPIKey, WebContainer } from '@webcontainer/api'
import { pageEnvironment } from '../../../runtime/webcontainer/environment.ts'
import { createWebContainerRuntime, type WebContainerRuntime } from '../../../runtime/webcontainer/index.ts'
import { siteFiles } from '../../../runtime/webcontainer/site-files.ts'
import { account, settings } from './web-container-account.ts'

let only: WebContainerRuntime | undefined

/** A page can have only one container, so lessons and the self-test share this runtime. */
export async function pageWebContainer(): Promise<WebContainerRuntime> {
  // Signing in must come before the first boot.
  ;(await account)?.signIn()
  return (only ??= createWebContainerRuntime({
    api: { WebContainer, auth, configureAPIKey },
    environment: pageEnvironment(settings),
    ...siteFiles(new URL(document.baseURI)),
  }))
}
