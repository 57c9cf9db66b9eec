import type { SavedRequest } from '../../contract/lesson.ts'
import { fillRequest } from '../../views/reducers/fill-request.ts'
import { isStarting, isLive, type LessonStores } from '../lab/index.ts'
import { runAgain } from './commands/run-commands.ts'
import { plainToast, toast, persistentToast } from '../design/index.ts'
import { whenUp } from './wait-for-service.ts'

type Stores = Pick<LessonStores, 'run'>

/** Starts the lab if it is not running, so that every action on it works. */
function startIfDown({ run }: Stores): void {
  const state = run.getState()
  if (!isStarting(state) && !isLive(state)) void runAgain(run.getState, plainToast)
}

/** Sends a request into the running lab, whatever state its service is in. */
export function sendNow({ run, ui }: Pick<LessonStores, 'run' | 'ui'>, saved: SavedRequest): void {
  // What the learner has typed is sent as it is.
  const { request: filled, missing } =
    saved.name === '' ? { request: saved, missing: [] } : fillRequest(saved, run.getState().events)
  const { name: _name, times, ...request } = filled
  if (missing.length > 0) plainToast(`No earlier response has “${missing[0]}”, so it was not filled in.`)
  ui.getState().setSending(saved, false)
  const id = run.getState().request(request, times)
  if (id) ui.setState({ sending: { request: saved, isQueued: false, sent: { id, runId: run.getState().runId } } })
}

/** Sends a request as soon as its service can accept it. Starts the lab if necessary. */
export function sendWhenUp(stores: Pick<LessonStores, 'run' | 'ui'>, request: SavedRequest): void {
  // A copy, so that the panel can tell one sending of a saved request from the next.
  const saved = { ...request }
  const hostname = URL.canParse(saved.url) ? new URL(saved.url).hostname : ''
  const { setSending } = stores.ui.getState()
  startIfDown(stores)
  let told = () => {}
  const reach = whenUp(stores, hostname, (isUp) => {
    told()
    if (isUp) sendNow(stores, saved)
    else setSending(saved, false)
  })
  if (reach === 'later') {
    setSending(saved, true)
    told = persistentToast(`“${saved.name || saved.url}” will be sent when ${hostname} is ready.`)
  }
  if (reach === 'never') toast('The lab did not start, so nothing was sent.')
}

/** Calls `act` as soon as the lab accepts commands. Starts the lab if necessary. */
export function whenRunning(stores: Stores, act: () => void): void {
  startIfDown(stores)
  whenUp(stores, '', (isUp) => {
    if (isUp) act()
  })
}

/** Shows the terminal and runs a command in it, instead of one that still waits there. Starts the lab if necessary. */
export function enterInTerminal(stores: Pick<LessonStores, 'run' | 'ui' | 'terminal'>, line: string): void {
  stores.ui.getState().showPanel('terminal')
  whenRunning(stores, () => enterNow(stores, line))
}

/** Runs a command in the terminal, whether or not the lab is running. */
export function enterNow({ terminal }: Pick<LessonStores, 'terminal'>, line: string): void {
  terminal().then(
    (opened) => opened.getState().enterInstead(line),
    () => toast('The terminal could not be loaded. Check the connection and try again.', 'failed'),
  )
}
