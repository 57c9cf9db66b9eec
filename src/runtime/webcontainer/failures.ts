import { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

const RELOAD = 'Reload the page to try again.'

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
      "Use isolated.html: the same page, for which the site's host must send two headers (see docs/teaching/DEPLOY.md).",
    ),
  unsupported: (what: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'unsupported',
      `This browser cannot run a WebContainer: it has no ${what}.`,
      'StackBlitz fully supports Chromium browsers on the desktop, and partly Firefox and Safari 16.4 or later.',
    ),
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
      `The WebContainer did not ${task} within ${seconds} s${output === '' ? '.' : `:\n${output}`}`,
      `Check your network. Your browser may also be blocking the container. ${THIRD_PARTY} ${RELOAD}`,
    ),
  damaged: (reason: string): RuntimeUnavailable =>
    new RuntimeUnavailable('ended', `The output of the host in the WebContainer cannot be read: ${reason}.`, RELOAD),
  secondBoot: (): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'second-boot',
      'This page already has a WebContainer, and can have only one.',
      `Stop the lab that runs in it. ${RELOAD}`,
    ),
  installFailed: (code: number, output: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'install-failed',
      `npm install in the WebContainer ended with code ${code}:\n${output}`,
      'That output comes from npm. A private registry or a proxy may be the cause.',
    ),
  outOfMemory: (): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'out-of-memory',
      'The browser has no memory left for the WebContainer.',
      'A lab of two services needs about 1 GB. Close other tabs, or run fewer services.',
    ),
  notStarted: (what: string, output: string): RuntimeUnavailable =>
    new RuntimeUnavailable('not-started', `${what}${output === '' ? '' : `:\n${output}`}`, RELOAD),
  assets: (what: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'assets',
      `The files for the WebContainer could not be fetched from this site. ${what}`,
      `The site needs its folders host/ and sandbox/ as the build wrote them. ${RELOAD}`,
    ),
  ended: (output: string): RuntimeUnavailable =>
    new RuntimeUnavailable(
      'ended',
      `The host in the WebContainer has exited${output === '' ? '' : `:\n${output}`}`,
      RELOAD,
    ),
} as const

const MEMORY = /out of memory|allocation failed|could not allocate|array buffer allocation|not enough memory|heap/i
const SECOND = /only a single webcontainer instance/i

/** Converts an error of the package or the browser to one of ours. `bootingFrom`: the service, until it has booted. */
export function toRuntimeUnavailable(error: unknown, bootingFrom?: string): RuntimeUnavailable {
  if (error instanceof RuntimeUnavailable) return error
  const message = getErrorMessage(error)
  if (SECOND.test(message)) return failures.secondBoot()
  if (MEMORY.test(message)) return failures.outOfMemory()
  if (/SharedArrayBuffer|crossOriginIsolated|could not be cloned/i.test(message)) return failures.notIsolated()
  return bootingFrom === undefined
    ? failures.notStarted('The WebContainer reported an error', message)
    : failures.unreachable(bootingFrom, message)
}
