import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import type { AccountSettings } from './account.ts'
import { failures, type SiteAccount } from './failures.ts'

/** The properties of the page that decide whether a WebContainer can start in it. */
export interface Environment extends SiteAccount {
  crossOriginIsolated: boolean
  hasSharedMemory: boolean
  hasWebAssembly: boolean
  hasServiceWorker: boolean
  hasJspi: boolean
  /** How the site identifies itself to the service, if it has an account. */
  clientId?: string | undefined
  /** The embedder policy with which this page was served. */
  embedderPolicy(): Promise<string | null>
  /** Rejects if the host of WebContainers cannot be reached. */
  reach(address: string): Promise<void>
}

/** The origin of WebContainers. A site can set its own (@webcontainer/api reads the same name). */
export const getWebContainerOrigin = (scope: { WEBCONTAINER_API_IFRAME_URL?: unknown } = globalThis as never): string =>
  new URL(
    typeof scope.WEBCONTAINER_API_IFRAME_URL === 'string'
      ? scope.WEBCONTAINER_API_IFRAME_URL
      : 'https://stackblitz.com',
  ).origin

/** The version of `@webcontainer/api`, which does not export it. A test compares the two. */
const API_VERSION = '1.6.4'

/** [W9] The address of the service's frame, exactly as the package builds it (its dist/internal/iframe-url.js). */
export function frameAddress(origin: string, coep: string, clientId: string | undefined): string {
  const account: Record<string, string> = clientId === undefined ? {} : { client_id: clientId }
  return `${origin}/headless?${new URLSearchParams({ ...account, coep, version: API_VERSION })}`
}

export function pageEnvironment({ apiKey, clientId }: AccountSettings = {}): Environment {
  return {
    hasApiKey: apiKey !== undefined,
    // The package has one parameter for both, and `openAccount` sets the OAuth client last.
    clientId: clientId ?? apiKey,
    isLocalhost: ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname),
    crossOriginIsolated: globalThis.crossOriginIsolated === true,
    hasSharedMemory: typeof SharedArrayBuffer === 'function',
    hasWebAssembly: typeof WebAssembly === 'object',
    hasServiceWorker: 'serviceWorker' in navigator,
    hasJspi: typeof WebAssembly === 'object' && 'Suspending' in WebAssembly,
    async embedderPolicy() {
      const response = await fetch(location.href, {
        method: 'HEAD',
        cache: 'no-store',
        signal: AbortSignal.timeout(REACH_MS),
      })
      return response.headers.get('cross-origin-embedder-policy')
    },
    // The answer cannot be read, but any answer shows that the host can be reached.
    async reach(address) {
      await fetch(address, { mode: 'no-cors', cache: 'no-store', signal: AbortSignal.timeout(REACH_MS) })
    },
  }
}

const REACH_MS = 10_000

/** Why a WebContainer cannot start here, as far as this is known before trying; null if nothing is in the way. */
export function checkPrerequisites(environment: Environment): RuntimeUnavailable | null {
  if (!environment.hasWebAssembly) return failures.unsupported('WebAssembly')
  if (!environment.hasServiceWorker) return failures.unsupported('service workers')
  if (!environment.crossOriginIsolated) return failures.notIsolated()
  if (!environment.hasSharedMemory) return failures.unsupported('shared memory')
  return null
}

/** The mode for the boot, which has to match the headers of the page. It cannot change after a page's first boot. */
export async function detectCoepMode(environment: Environment): Promise<'require-corp' | 'credentialless'> {
  const policy = await environment.embedderPolicy().catch(() => null)
  return policy?.trim().toLowerCase().startsWith('require-corp') ? 'require-corp' : 'credentialless'
}
