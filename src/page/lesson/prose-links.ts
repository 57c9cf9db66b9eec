import { readmeRequest } from '../../contract/readme-request.ts'
import { countPastEvents, pastMoment, isLive, type LessonStores } from '../lab/index.ts'
import { PANELS, type PanelId } from '../shared/stores/contract.ts'
import { goToHeading } from '../course/headings.ts'
import { plainToast, toast } from '../design/index.ts'
import { findArmedFaultId, listArmedFaults } from '../workbench/active-faults.ts'
import { enterInTerminal, sendWhenUp, whenRunning } from '../workbench/ensure-lab.ts'
import { percentDecode } from '../../lib/percent-decode.ts'

/**
 * Handles the live links of the text, which src/course/lesson/links.ts creates. `data-panel` shows a panel,
 * `data-request` sends a saved request, `data-fault` injects or clears a saved fault, `data-file` opens a file,
 * `data-kubectl` runs a command in the terminal, and `#id` scrolls to a section (the address' own hash belongs to the
 * router, which uses `#/lesson/...`). Returns whether the link was one of them.
 */
export function followProseLink(link: HTMLAnchorElement, stores: LessonStores): boolean {
  const { panel, view, request, send, fault, kubectl, file } = link.dataset
  const href = link.getAttribute('href') ?? ''
  if (view === 'dashboards') stores.ui.getState().showMetrics(view)
  else if (panel !== undefined) showPanel(panel, stores)
  else if (send !== undefined) {
    toReach(stores)
    sendWritten(link.textContent, send, stores)
  } else if (request !== undefined) {
    toReach(stores)
    sendSaved(request, stores)
  } else if (fault !== undefined) {
    toReach(stores)
    toggleFault(fault, stores)
  } else if (kubectl !== undefined) {
    toReach(stores)
    enterInTerminal(stores, kubectl)
  } else if (file !== undefined) openFile(file, link.dataset, stores)
  else if (href.startsWith('#') && !href.startsWith('#/')) goToHeading(percentDecode(href.slice(1)))
  else return false
  return true
}

/**
 * Links act at the moment in view, like everything else on the page (SPEC U16). If the services cannot go back to it,
 * the link acts on the lab's present state, and a message says so.
 */
function toReach({ ui, run }: LessonStores): void {
  const { source, cursor, backToNow, raiseLab } = ui.getState()
  raiseLab(true)
  if (
    (source.kind === 'run' && cursor === null) ||
    (run.getState().canGoBack && pastMoment(ui.getState(), run.getState()) !== null)
  )
    return
  backToNow()
  if (source.kind === 'check') plainToast('That check has ended, so the link you clicked acts on your lab.')
  else if (isLive(run.getState())) plainToast('This lab cannot rewind, so the link applies to its current state.')
}

/** Returns the log up to the moment in view. */
function eventsSoFar({ ui, run }: LessonStores): Parameters<typeof listArmedFaults>[0] {
  const past = pastMoment(ui.getState(), run.getState())
  return past === null ? run.getState() : { events: past.log.slice(0, countPastEvents(past)) }
}

function showPanel(panel: string, { ui }: LessonStores): void {
  if (PANELS.includes(panel as PanelId)) ui.getState().showPanel(panel as PanelId)
}

/** Sends a saved request. Starts the lab if it is not running. */
function sendSaved(name: string, { lesson, run, ui }: LessonStores): void {
  const saved = lesson.requests.find((request) => request.name === name)
  if (saved === undefined) return toast(`This lesson has no saved request “${name}”.`, 'failed')
  ui.getState().showPanel('requests')
  sendWhenUp({ run, ui }, saved)
}

/** Sends a request that a README spells out as `METHOD URL JSON`, but only to one of the lab's own services. */
function sendWritten(name: string, written: string, { run, ui }: LessonStores): void {
  const request = readmeRequest(name, written)
  const { url } = request
  const host = URL.canParse(url) ? new URL(url).hostname : url
  const { lab } = run.getState()
  if (lab === null) return toast('The lab is not ready, so nothing was sent.')
  if (!lab.services.some((service) => service.name.toLowerCase() === host))
    return toast(`This project has no service “${host}”.`, 'failed')
  ui.getState().showPanel('requests')
  sendWhenUp({ run, ui }, request)
}

/** Injects a saved fault, or clears it if it is active. The link shows which of the two it will do. */
function toggleFault(name: string, stores: LessonStores): void {
  const { lesson, run } = stores
  const saved = lesson.faults.find((fault) => fault.name === name)
  if (saved === undefined) return toast(`This lesson has no saved fault “${name}”.`, 'failed')
  whenRunning({ run }, () => {
    const id = findArmedFaultId(saved, listArmedFaults(eventsSoFar(stores)))
    run
      .getState()
      .send(id === undefined ? { type: 'arm', id: name, spec: saved.spec, scope: saved.scope } : { type: 'clear', id })
  })
}

function openFile(path: string, place: DOMStringMap, stores: LessonStores): void {
  const { files, show } = stores.workspace.getState()
  if (files[path] === undefined) return toast(`${path} is no longer in your project.`)
  show(path)
  stores.ui.getState().raiseLab(false)
  // Without this code, the file is open all the same.
  void import('./reveal-place.ts').then(
    ({ revealPlace }) => revealPlace(stores, path, place),
    () => {},
  )
}
