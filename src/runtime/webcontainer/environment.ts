import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { failures, type SiteAccount } from './failures.ts'
import { visitProbe } from './frame-line.ts'
import type { ContainerFacts } from './probe.ts'

/** The properties of the page that decide whether a WebContainer can start in it. */
export interface Environment extends SiteAccount {
  crossOriginIsolated: boolean
  hasSharedMemory: boolean
  hasWebAssembly: boolean
  hasServiceWorker: boolean
  /** The embedder policy with which this page was served. */
  embedderPolicy(): Promise<string | null>
  /** Rejects if the host of WebContainers cannot be reached. */
  reach(address: string): Promise<void>
  /** Loads the probe's page from a container. Resolves to null if the browser does not let it. */
  visit(url: string): Promise<ContainerFacts | null>
}

/** The origin of WebContainers. A site can set its own (@webcontainer/api reads the same name). */
export const originOf = (scope: { WEBCONTAINER_API_IFRAME_URL?: unknown } = globalThis as never): string =>
  new URL(
    typeof scope.WEBCONTAINER_API_IFRAME_URL === 'string'
      ? scope.WEBCONTAINER_API_IFRAME_URL
      : 'https://stackblitz.com',
  ).origin

export function pageEnvironment(hasApiKey: boolean): Environment {
  return {
    hasApiKey,
    isLocalhost: ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname),
    visit: visitProbe,
    crossOriginIsolated: globalThis.crossOriginIsolated === true,
    hasSharedMemory: typeof SharedArrayBuffer === 'function',
    hasWebAssembly: typeof WebAssembly === 'object',
    hasServiceWorker: 'serviceWorker' in navigator,
    async embedderPolicy() {
      const response = await fetch(location.href, { method: 'HEAD', cache: 'no-store' })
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
export function obstacle(environment: Environment): RuntimeUnavailable | null {
  if (!environment.hasWebAssembly) return failures.unsupported('WebAssembly')
  if (!environment.hasServiceWorker) return failures.unsupported('service workers')
  if (!environment.crossOriginIsolated) return failures.notIsolated()
  if (!environment.hasSharedMemory) return failures.unsupported('shared memory')
  return null
}

/** The mode for the boot, which has to match the headers of the page. It cannot change after a page's first boot. */
export async function coepOf(environment: Environment): Promise<'require-corp' | 'credentialless'> {
  const policy = await environment.embedderPolicy().catch(() => null)
  return policy?.trim().toLowerCase().startsWith('require-corp') ? 'require-corp' : 'credentialless'
}
