import { exchanges, fold, logs, topology } from '../../../../views/reducers/index.ts'
import type { ExchangesView, Fold, LogEntry, ProcessView } from '../../../../views/reducers/index.ts'
import { listLabAddresses, type Address } from '../../../lab/stores/addresses.ts'
import { listProcessNames } from '../../../shared/stores/contract.ts'
import type { BuiltImage, LabEvent, LabService, WorldCommand, Files } from '../../../shared/stores/contract.ts'
import { presentServices, withPods } from '../../../lab/stores/cluster/with-pods.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { RunStore } from '../../../lab/stores/run/state.ts'
import type { WorkspaceStore } from '../../../lab/stores/workspace.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import { pytest, type PytestCall, type PytestPorts, type TestedLesson } from './pytest.ts'
import type { Ns } from '../../../../lib/time.ts'
import type { Tone } from '../../../lab/stores/terminal-state.ts'

/** What a terminal command can see and do. Like the panels, it acts only through the run. */
export interface LabAccess {
  say(tone: Tone, text: string): void
  /** The learner's files. */
  project(): ProjectFiles
  services(): readonly LabService[]
  addresses(): readonly Address[]
  hasCluster(): boolean
  /** Names of all processes that the lab can have, and of the pods that it has. */
  names(): string[]
  /** The processes that have been started, with their state according to the log. */
  processes(): ReadonlyMap<string, ProcessView>
  /** A lab runs; it may be paused. */
  isLive(): boolean
  /** This process is running in a lab. */
  runs(process: string): boolean
  exchanges(): ExchangesView
  written(): readonly LogEntry[]
  events(): readonly LabEvent[]
  now(): Ns
  /** The images and the build cache of this terminal. */
  docker: { images: Map<string, BuiltImage>; cache: Set<string> }
  /** Throws a Failure if no lab runs. */
  send(command: WorldCommand): void
  /**
   * Calls `look` after each batch of events until it returns a result. Rejects with Interrupted. `needsTime`: whether
   * the result cannot come while the lab is paused.
   */
  wait<T>(look: () => T | null, needsTime?: () => boolean): Promise<T>
  /** Runs unit tests for alerting rules, and returns why they do not pass. */
  testRules(path: string): Promise<string[]>
  buildImage(folder: string): Promise<BuiltImage>
  /** Runs the learner's tests, and returns pytest's exit code. Rejects with Interrupted. */
  pytest(call: Omit<PytestCall, 'signal'>): Promise<number>
  start(): void
  stop(): void
  newId(): string
  /** Ends every `wait`. */
  interrupt(): void
}

export interface TerminalPorts extends PytestPorts {
  /** Runs unit tests for alerting rules, and returns why they do not pass. Loaded when first used. */
  testRules?(files: Files, path: string): Promise<string[]>
  /** Works out what `docker build` would make of a folder. Loaded when first used. */
  buildImage?(files: Files, folder: string): Promise<BuiltImage>
}

/** Thrown on Ctrl+C, and when the run ends while a command waits for it. */
export class Interrupted extends Error {}

export const NOT_RUNNING = 'The lab is not running. Type up, or press Run.'

export function openLabAccess(
  run: RunStore,
  workspace: WorkspaceStore,
  say: LabAccess['say'],
  ports: TerminalPorts,
  lesson: TestedLesson,
): LabAccess {
  const { newId, testRules, buildImage } = ports
  const waiting = new Set<() => void>()
  let seen: readonly LabEvent[] = []
  let folds = foldsOf(seen)

  const now = () => {
    const { events } = run.getState()
    if (events !== seen) folds = foldsOf((seen = events))
    return { folds, count: events.length }
  }
  const view = <S>(pick: (folds: Folds) => { at(count: number): S }): S => {
    const { folds: all, count } = now()
    return pick(all).at(count)
  }
  const live = () => ['running', 'paused'].includes(run.getState().status)

  return {
    say,
    project: () => workspace.getState().files,
    services: () => run.getState().lab?.services ?? [],
    addresses: () => listLabAddresses(run.getState().lab),
    hasCluster: () => run.getState().lab?.cluster !== undefined,
    names: () =>
      presentServices(withPods(run.getState().lab, run.getState().events)).flatMap((service) =>
        listProcessNames(service),
      ),
    processes: () => view((all) => all.topology).processes,
    isLive: live,
    runs: (name) =>
      live() && !['stopped', 'crashed', undefined].includes(view((all) => all.topology).processes.get(name)?.state),
    exchanges: () => view((all) => all.exchanges),
    written: () => view((all) => all.logs).entries,
    events: () => run.getState().events,
    now: () => run.getState().clock.now,
    docker: { images: new Map(), cache: new Set() },
    send(command) {
      if (!run.getState().send(command)) throw new Failure(NOT_RUNNING)
    },
    wait: (look, needsTime = () => true) =>
      new Promise((resolve, reject) => {
        const { runId } = run.getState()
        let told = false
        const end = () => {
          unsubscribe()
          waiting.delete(interrupt)
        }
        const again = () => {
          const found = look()
          if (found !== null) {
            end()
            resolve(found)
          } else if (!live() || run.getState().runId !== runId) {
            end()
            reject(new Interrupted('The run has ended.'))
          } else if (run.getState().status === 'paused' && !told && needsTime()) {
            told = true
            say('note', 'The lab is paused. Press F8 to continue and get the response, or Ctrl+C to stop waiting.')
          }
        }
        const unsubscribe = run.subscribe(again)
        const interrupt = () => {
          end()
          reject(new Interrupted('^C'))
        }
        waiting.add(interrupt)
        again()
      }),
    testRules: async (path) =>
      testRules ? testRules({ ...workspace.getState().files }, path) : ['This page cannot test rules.'],
    async buildImage(folder) {
      if (!buildImage) throw new Failure('This page cannot build images.')
      return buildImage({ ...workspace.getState().files }, folder)
    },
    pytest: (call) =>
      new Promise((resolve, reject) => {
        const cancelling = new AbortController()
        const interrupt = () => {
          waiting.delete(interrupt)
          cancelling.abort()
          reject(new Interrupted('^C'))
        }
        waiting.add(interrupt)
        pytest({ ...call, signal: cancelling.signal }, workspace.getState().files, lesson, ports)
          .finally(() => waiting.delete(interrupt))
          .then(resolve, reject)
      }),
    start: () => void run.getState().start(),
    stop: () => void run.getState().stop(),
    newId,
    interrupt: () => waiting.forEach((interrupt) => interrupt()),
  }
}

interface Folds {
  topology: Fold<ReturnType<typeof topology.create>>
  exchanges: Fold<ExchangesView>
  logs: Fold<ReturnType<typeof logs.create>>
}

const foldsOf = (events: readonly LabEvent[]): Folds => ({
  topology: fold(topology, events),
  exchanges: fold(exchanges, events),
  logs: fold(logs, events),
})
