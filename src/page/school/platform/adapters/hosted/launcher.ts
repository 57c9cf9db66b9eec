import { startDirectSession } from '../direct-session.ts'
import { HELLO, WELCOME } from './protocol.ts'
import { PLATFORM_PAGE, type LauncherSettings } from '../../../../../contract/lms-launcher.ts'
import { SessionServer } from './session-server.ts'

/** The script of a package that opens a hosted site. src/publish/lms/launcher.ts writes its page. */

/** A frame does not tell why it stays empty. After this long (ms), the page lists the usual causes. */
const WAIT_MS = 15_000

const element = (id: string): HTMLElement => document.getElementById(id)!
const { kind, site } = JSON.parse(element('settings').textContent!) as LauncherSettings
const frame = element('site') as HTMLIFrameElement

// The address of a cmi5 launch has the key to the platform's token, so only the lesson is passed on.
const address = new URL(PLATFORM_PAGE, site)
const lesson = new URLSearchParams(location.search).get('lesson')
if (lesson !== null) address.searchParams.set('lesson', lesson)
address.hash = location.hash

const server = new SessionServer(
  () => startDirectSession(kind),
  (to) => location.assign(to),
)
const timer = setTimeout(() => element('trouble').removeAttribute('hidden'), WAIT_MS)

window.addEventListener('message', ({ source, origin, data }) => {
  if (source !== frame.contentWindow || origin !== address.origin || data !== HELLO) return
  const { port1, port2 } = new MessageChannel()
  server.serve(port1)
  frame.contentWindow!.postMessage(WELCOME, address.origin, [port2])
  clearTimeout(timer)
  element('opening').hidden = true
  frame.focus()
})
window.addEventListener('pagehide', () => server.end())
// The browser has restored the page from its back/forward cache, but the visit is over.
window.addEventListener('pageshow', ({ persisted }) => {
  if (persisted) location.reload()
})
frame.src = address.href
