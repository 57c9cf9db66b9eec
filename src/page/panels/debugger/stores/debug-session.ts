import { createStore, type StoreApi } from 'zustand/vanilla'
import type { DebugTarget, LineVisit } from '../../../../contract/debug-target.ts'
import { isKillByFault } from '../../../../contract/events.ts'
import { extractCommands } from '../../../../contract/extract-commands.ts'
import type { SourceLine } from '../../../../contract/process.ts'
import type { Probe, ProbeResult, Recording, RecordRequest } from '../../../../contract/recording.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { Timeline, windowAround } from '../../../../views/debugger/index.ts'
import { logKey } from '../../../lab/stores/checks.ts'
import { getFileText, type LabEvent, type RunRequest } from '../../../shared/stores/contract.ts'
import { followLine, openLine } from '../../../lab/stores/follow-line.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'
import { toUnreachableFailure } from '../../../lab/stores/run/failures.ts'
import { findStopReason, type StopReason } from './stop-reason.ts'
import { trackLine } from '../../../lab/stores/track-lines.ts'
import type { LogSource } from '../../../lab/stores/ui.ts'

type DebugState =
  | { status: 'recording' }
  | { status: 'failed'; detail: string }
  /** `step` is undefined if the event has run none of the learner's code. */
  | { status: 'ready'; timeline: Timeline; step: number | undefined }

export interface DebugSession {
  store: StoreApi<DebugState>
  /** The number of events that have happened. A step after them shows what the paused lab is going to do. */
  happened: number
  /** The lab has paused at the breakpoint that is being debugged. */
  isAtBreakpoint: boolean
  /** Shows a step, and moves the time bar, the map and the panels to it. */
  goTo(step: number | undefined): void
  /** Goes to the next breakpoint of the recording. Without one, closes the debugger and lets the lab run on. */
  resume(): void
  /** Whether the learner has edited the file of a step since it ran. */
  isOlder(step: number): boolean
  /** Closes the debugger, and opens the line of a step in the editor. */
  edit(step: number): void
  /** Returns where the line of the present step is in the editor now. */
  findCurrentLine(): SourceLine | undefined
  /** Why a service was not running at the time of the event; undefined if all were. */
  whyStopped(): StopReason | undefined
  probe(probe: Probe): Promise<ProbeResult>
  close(): void
  dispose(): void
}

/** How far (ns) a lab that has stopped at a breakpoint is replayed ahead, so that its request can be followed. */
const AHEAD = 10e9

/** The run behind a log, and the latest time to which it may be replayed. */
function runOf({ run, checks }: LessonStores, source: LogSource, seq: number) {
  const { began, events, clock } = run.getState()
  if (source.kind === 'check') {
    const log = checks.getState().logs.get(logKey(source.id, source.seed)) ?? []
    const { request } = checks.getState()
    return { request: request?.run ?? null, events: log, end: log.at(-1)?.t ?? 0 }
  }
  if (source.kind === 'left') return { request: began, events: source.run.events, end: source.run.now }
  const isStopped = clock.stoppedAt === seq && !began?.forwardOnly
  return {
    request: began,
    events: events.slice(),
    end: Math.max(clock.now, events.at(-1)?.t ?? 0) + (isStopped ? AHEAD : 0),
  }
}

/** [DB11] Where the cause of a failed check has placed a crash, if the event is that crash. */
function findLinesOfCrash({ checks }: LessonStores, source: LogSource, seq: number): DebugTarget | undefined {
  if (source.kind !== 'check') return undefined
  const { results, logs } = checks.getState()
  const { crash, debug } = results.find(({ id, seed }) => id === source.id && seed === source.seed)?.cause ?? {}
  const event = logs.get(logKey(source.id, source.seed))?.[seq]
  return event && crash?.seq === (isKillByFault(event) ? seq + 1 : seq) ? debug : undefined
}

/** [DB1] Replays the run of an event with a recorder, and moves through the result. */
export function openDebugSession(
  stores: LessonStores,
  source: LogSource,
  asked: number,
  line?: LineVisit,
): DebugSession {
  const { seq, at } = (line ? undefined : findLinesOfCrash(stores, source, asked)) ?? { seq: asked, at: line }
  const { ui, run, lesson } = stores
  const { files } = stores.workspace.getState()
  const { ports, lessonId } = run.getState().replays
  const { request: began, events, end } = runOf(stores, source, seq)
  const store = createStore<DebugState>()(() => ({ status: 'recording' }))
  const cancelling = new AbortController()
  let request: RecordRequest
  let recording: Recording | null

  async function record(base: RunRequest, first: LabEvent): Promise<void> {
    const window = windowAround(events, seq, end)
    const replayed = events.slice(0, window.events)
    const logged = stores.revealLog?.(replayed) ?? replayed
    request = {
      ...window,
      run: { ...base, seed: first.kind === 'run.start' ? first.seed : base.seed, commands: extractCommands(logged) },
      hash: await (await ports.links!()).hashLog(logged, logged.length),
      hidden:
        stores.kind === 'sitting'
          ? Object.keys(base.files).filter((path) => !(path in lesson.start || path in files))
          : [],
    }
    recording = await ports.runtime.record!(request, cancelling.signal, await ports.loadWorld(lessonId))
    if (recording === null || cancelling.signal.aborted) return
    const timeline = new Timeline(recording, replayed)
    store.setState({ status: 'ready', timeline, step: undefined }, true)
    goTo((at && timeline.entryAt(at)) ?? timeline.entryOf(seq))
  }

  function goTo(step: number | undefined): void {
    const state = store.getState()
    if (step === undefined || state.status !== 'ready') return
    store.setState({ step })
    const { t, events: count } = state.timeline.recording.steps[step]!
    const isAhead = count >= events.length
    ui.setState({
      source,
      cursor: isAhead ? null : t,
      selectedSeq: !isAhead && events[count - 1]?.t === t ? count - 1 : null,
    })
  }

  function close(): void {
    ui.getState().closeDebugger()
    if (source.kind === 'run') ui.getState().backToNow()
  }

  /** The line of a step in the code as it ran. */
  function lineOf(step: number): [{ files: Record<string, string> }, SourceLine] {
    const { steps, calls, sources } = recording!
    const { call, line } = steps[step]!
    const { path, text } = sources[calls[call]!.source]!
    return [{ files: { [path]: text } }, { file: path, line }]
  }

  function findCurrentLine(): SourceLine | undefined {
    const state = store.getState()
    if (state.status !== 'ready' || state.step === undefined) return undefined
    const [origin, place] = lineOf(state.step)
    return { ...place, line: followLine(stores, origin, place).line }
  }

  function resume(): void {
    const state = store.getState()
    if (state.status === 'ready') {
      const { steps, calls, sources } = state.timeline.recording
      const texts = sources.map(({ text }) => text.split('\n'))
      const stops = sources.map(({ path, text }) => {
        const now = getFileText(stores.workspace.getState().files, path) ?? text
        return ui.getState().breakpoints.flatMap(({ file, line }) => (file === path ? trackLine(now, text, line) : []))
      })
      const next = steps.findIndex(({ call, line, kind, events: count }, step) => {
        if (step <= (state.step ?? -1) || kind !== 'line' || count >= events.length) return false
        const { source: index } = calls[call]!
        return /^[^#]*\bbreakpoint\(/.test(texts[index]![line - 1] ?? '') || stops[index]!.includes(line)
      })
      if (next >= 0) return goTo(next)
    }
    close()
    if (source.kind === 'run' && run.getState().clock.stoppedAt !== undefined) run.getState().togglePause()
  }

  const fail = (detail: string) => store.setState({ status: 'failed', detail }, true)
  if (!began || !events[seq] || !ports.runtime.record || !ports.links) fail('This run cannot be replayed in this page.')
  else
    record(began, events[0]!).catch((error: unknown) =>
      fail(toUnreachableFailure(error)?.detail ?? getErrorMessage(error)),
    )

  return {
    store,
    happened: events.length,
    isAtBreakpoint: source.kind === 'run' && run.getState().clock.stoppedAt === seq,
    goTo,
    resume,
    isOlder: (step) => followLine(stores, ...lineOf(step)).edited !== 'nothing',
    edit(step) {
      close()
      ui.getState().raiseLab(false)
      openLine(stores, ...lineOf(step))
    },
    findCurrentLine,
    whyStopped: () => findStopReason(events, seq),
    close,
    probe: async (probe) => ports.runtime.probe!(request, probe, await ports.loadWorld(lessonId)),
    dispose: () => cancelling.abort(),
  }
}
