import { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

const RELOAD = 'Reload the page to try again.'
const SUPPORTED =
  'StackBlitz fully supports Chromium browsers on the desktop, and partly Firefox and Safari 16.4 or later.'
const SELF_TEST = 'Run the self-test to see what the container lacks.'
/** A container may run out of memory without any error that the page can catch (stackblitz/webcontainer-core#1537). */
const FREE_MEMORY = 'The container may have run out of memory, so close other tabs.'

/** The service and the browser give their errors no codes, so only the wording tells them apart. */
const MEMORY = /out of memory|no memory left|allocation failed|(could not|cannot) allocate|not enough memory/i
const SECOND = /only a single webcontainer instance|unable to create more instances/i
const BLOCKED = /service ?worker|denied|SecurityError|operation is insecure/i
const NOT_SHARED = /SharedArrayBuffer|crossOriginIsolated/i

const quoting = (sentence: string, output: string): string => `${sentence}${output === '' ? '.' : `:\n${output}`}`

/** What decides whether StackBlitz serves a site. */
export interface SiteAccount {
  isLocalhost: boolean
  hasApiKey: boolean
}

/** StackBlitz documents the licence. That it turns away unknown sites without a word is known from users' reports. */
function accountHelp({ isLocalhost, hasApiKey }: SiteAccount): string {
  if (isLocalhost) return ''
  const key = hasApiKey
    ? "The site's owner should check that its WebContainer API key is enabled and lists this site as allowed."
    : 'This site has no WebContainer API key, and a published site is likely to need one. Its owner can add it.'
  return `${key} Commercial use also needs a licence from StackBlitz. `
}

/** Source: https://webcontainers.io/guides/browser-config */
const THIRD_PARTY =
  'Allow third-party cookies and storage for this site (in Brave, lower Shields), and leave any private window.'

/** The messages for every reason why a WebContainer is not available (SPEC W2). */
export const failures = {
  notIsolated: (): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'not-isolated',
      'This page is not cross-origin isolated, which a WebContainer requires.',
      'Use isolated.html, a copy of this page. It needs a tab of its own, HTTPS, and permission to store site data.',
    ),
  unsupported: (what: string): RuntimeUnavailable =>
    new RuntimeUnavailable('unsupported', `This browser cannot run a WebContainer: it has no ${what}.`, SUPPORTED),
  unreachable: (origin: string, detail: string, site?: SiteAccount): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'unreachable',
      `WebContainers come from ${origin}, which cannot be reached from here${detail === '' ? '' : ` (${detail})`}.`,
      `Check your network, and whether a firewall or an extension blocks that host. ${site ? accountHelp(site) : ''}${RELOAD}`,
    ),
  refused: (origin: string, seconds: number, site: SiteAccount): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'refused',
      `${origin} responds, but did not boot a WebContainer within ${seconds} s.`,
      `${accountHelp(site)}Your browser may also be blocking it. ${THIRD_PARTY} ${RELOAD}`,
    ),
  noJspi: (what: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'unsupported',
      `${what} has no JSPI (promise integration for WebAssembly), which labs need in a WebContainer too.`,
      'Update your browser, or run labs on your computer.',
    ),
  stalled: (task: string, seconds: number, output: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'not-started',
      quoting(`The WebContainer did not ${task} within ${seconds} s`, output),
      `Check your network. ${FREE_MEMORY} Your browser may also be blocking it. ${THIRD_PARTY} ${RELOAD}`,
    ),
  damaged: (reason: string): RuntimeUnavailable =>
    new RuntimeUnavailable('ended', `The output of the host in the WebContainer cannot be read: ${reason}.`, RELOAD),
  secondBoot: (): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'second-boot',
      'This page already has a WebContainer, and can have only one.',
      `Stop the lab that is using it. ${RELOAD}`,
    ),
  bootFailed: (detail: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'not-started',
      quoting('The WebContainer failed to boot', detail),
      `Close other tabs, and turn off extensions that change pages. ${THIRD_PARTY} ${RELOAD}`,
    ),
  blocked: (detail: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'refused',
      quoting('This browser is blocking the storage that the WebContainer needs', detail),
      `${THIRD_PARTY} ${RELOAD}`,
    ),
  frameNotIsolated: (detail: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'unsupported',
      quoting("This browser has isolated the page, but not the WebContainer's frame", detail),
      SUPPORTED,
    ),
  noPython: (detail: string): RuntimeUnavailable =>
    unlessOutOfMemory('not-started', 'Python did not start in the WebContainer', detail, SELF_TEST),
  pythonStalled: (seconds: number, output: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'not-started',
      quoting(`Python did not start in the WebContainer within ${seconds} s`, output),
      `${FREE_MEMORY} ${SELF_TEST}`,
    ),
  notRepeatable: (): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'unsupported',
      "In this WebContainer, Python reads the real clock or real random numbers, so a lab's runs would not replay.",
      SELF_TEST,
    ),
  outOfMemory: (detail: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'out-of-memory',
      quoting('The browser has no memory left for the WebContainer', detail),
      'A lab of two services needs about 1 GB. Close other tabs, or run fewer services.',
    ),
  notStarted: (what: string, output: string): RuntimeUnavailable => unlessOutOfMemory('not-started', what, output),
  assets: (what: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'assets',
      `The files for the WebContainer could not be fetched from this site. ${what}`,
      `The site needs its folders host/ and sandbox/ as the build wrote them. ${RELOAD}`,
    ),
  ended: (output: string): RuntimeUnavailable =>
    unlessOutOfMemory('ended', 'The host in the WebContainer has exited', output),
} as const

const unlessOutOfMemory = (reason: 'not-started' | 'ended', what: string, output: string, help = RELOAD) =>
  MEMORY.test(output) ? failures.outOfMemory(output) : new RuntimeUnavailable(reason, quoting(what, output), help)

/** Converts an error of the package or the browser to one of ours. */
export function toRuntimeUnavailable(error: unknown, { isBooting = false } = {}): RuntimeUnavailable {
  if (error instanceof RuntimeUnavailable) return error
  const message = getErrorMessage(error)
  if (SECOND.test(message)) return failures.secondBoot()
  if (MEMORY.test(message)) return failures.outOfMemory(message)
  if (NOT_SHARED.test(message)) return failures.frameNotIsolated(message)
  if (!isBooting) return failures.notStarted('The WebContainer reported an error', message)
  return BLOCKED.test(message) ? failures.blocked(message) : failures.bootFailed(message)
}
