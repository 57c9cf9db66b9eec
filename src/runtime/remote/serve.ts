import type { WorldCommand } from '../../contract/commands.ts'
import type { CheckRequest } from '../../contract/grade.ts'
import { attachSchema, type FromHost } from '../../contract/remote-messages.ts'
import {
  hostMessageSchema,
  type HostMessage,
  type Run,
  type RunListener,
  type SandboxRuntime,
} from '../../contract/runtime.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { OutsideResponse, OutsideWorld } from '../../contract/outside-world.ts'
import { getErrorMessage } from '../../lib/error-message.ts'

/** A runtime whose run others can join. */
export interface JoinableRuntime extends SandboxRuntime {
  /** The current run; null if there is none. */
  current(): SharedRun | null
  /** Returns an unused number for a connection into the run. */
  newSocket(): number
}

export interface SharedRun {
  request: RunRequest
  run: Run
  /**
   * Sends the listener everything that has happened in the run so far, then what follows. Returns a function that ends
   * this.
   */
  watch(listener: RunListener): () => void
}

/**
 * The connections that a page has opened into a run: the run's number for each of the page's numbers, and the reverse.
 */
interface Sockets {
  own: Map<number, number>
  theirs: Map<number, number>
}

/**
 * Serves the port to one page: handles its messages and sends the answers. This is the other side of remote-runtime.ts.
 */
interface ServedLine {
  receive(raw: unknown): void
  /** Called when the page is gone. The runs that it started continue. */
  gone(): void
}

export function serveHostConnection(runtime: JoinableRuntime, post: (message: FromHost) => void): ServedLine {
  const runs = new Map<string, Promise<Run>>()
  const sockets = new Map<string, Sockets>()
  const leaving: (() => void)[] = []
  const searches = new Map<string, AbortController>()
  const questions = new Map<number, { resolve(answer: OutsideResponse | null): void; reject(error: Error): void }>()
  let asked = 0
  let open = true
  const say = (message: FromHost): void => {
    if (open) post(message)
  }

  const listenerOf = (runId: string): RunListener => ({
    starting: (starting) => say({ type: 'starting', runId, starting }),
    events: (events) => say({ type: 'events', runId, events }),
    clock: (clock) => say({ type: 'clock', runId, clock }),
    socket(own, news) {
      const socket = sockets.get(runId)?.theirs.get(own)
      // Connections of other pages are skipped.
      if (socket !== undefined) say({ type: 'socket', runId, socket, news })
    },
    ended: (summary) => {
      runs.delete(runId)
      sockets.delete(runId)
      say({ type: 'ended', runId, summary: { ...summary, runId } })
    },
  })

  const worldOf =
    (runId: string): OutsideWorld =>
    (request) =>
      new Promise((resolve, reject) => {
        if (!open) return reject(new Error('the page that simulates external APIs has disconnected'))
        const id = ++asked
        questions.set(id, { resolve, reject })
        say({ type: 'world', runId, request: { ...request, id } })
      })

  const failed =
    (runId: string) =>
    (error: unknown): void =>
      say({ type: 'failed', runId, message: getErrorMessage(error) })

  function start(request: RunRequest, hasWorld: boolean): void {
    const { runId } = request
    const starting = runtime.start(request, listenerOf(runId), hasWorld ? worldOf(runId) : undefined)
    runs.set(runId, starting)
    starting.then(
      () => say({ type: 'started', runId }),
      (error: unknown) => {
        runs.delete(runId)
        failed(runId)(error)
      },
    )
  }

  function attach(runId: string): void {
    const found = runtime.current()
    say({ type: 'attached', runId, request: found?.request ?? null })
    if (!found) return
    runs.set(runId, Promise.resolve(found.run))
    leaving.push(found.watch(listenerOf(runId)))
  }

  function check(runId: string, request: CheckRequest, hasWorld: boolean): void {
    const cancelling = new AbortController()
    searches.set(runId, cancelling)
    runtime
      .check(
        request,
        {
          signal: cancelling.signal,
          starting: (starting) => say({ type: 'starting', runId, starting }),
          collected: (count, planned, all) => say({ type: 'collected', runId, count, planned, all }),
          result: (result) => say({ type: 'result', runId, result }),
          log: (id, seed, events) => say({ type: 'log', runId, id, seed, events }),
        },
        hasWorld ? worldOf(runId) : undefined,
      )
      .then(({ points, pointsMax, error }) => say({ type: 'verdict', runId, points, pointsMax, error }), failed(runId))
      .finally(() => searches.delete(runId))
  }

  function bisect({ runId, request, id, seed, hasWorld }: Extract<HostMessage, { type: 'bisect' }>): void {
    const cancelling = new AbortController()
    searches.set(runId, cancelling)
    runtime
      .bisect(
        { request, id, seed },
        { tried: (runs) => say({ type: 'tried', runId, runs }), signal: cancelling.signal },
        hasWorld ? worldOf(runId) : undefined,
      )
      .then((found) => say({ type: 'bisected', runId, found }), failed(runId))
      .finally(() => searches.delete(runId))
  }

  function swarm({ runId, run, task, hasWorld }: Extract<HostMessage, { type: 'swarm' }>): void {
    if (runtime.swarm === undefined) return failed(runId)(new Error('this host cannot run a swarm'))
    const cancelling = new AbortController()
    searches.set(runId, cancelling)
    runtime
      .swarm(
        { run, task },
        { news: (news) => say({ type: 'swarming', runId, news }), signal: cancelling.signal },
        hasWorld ? worldOf(runId) : undefined,
      )
      .then(() => say({ type: 'swarmed', runId }), failed(runId))
      .finally(() => searches.delete(runId))
  }

  function pytest({ type: _type, runId, hasWorld, ...request }: Extract<HostMessage, { type: 'pytest' }>): void {
    if (runtime.pytest === undefined) return failed(runId)(new Error('this host cannot run pytest'))
    const cancelling = new AbortController()
    searches.set(runId, cancelling)
    runtime
      .pytest(
        request,
        { output: (stream, text) => say({ type: 'output', runId, stream, text }), signal: cancelling.signal },
        hasWorld ? worldOf(runId) : undefined,
      )
      .then(({ code, detail }) => say({ type: 'exited', runId, code, detail }), failed(runId))
      .finally(() => searches.delete(runId))
  }

  function exec({
    runId,
    argv,
    files,
    cwd,
    env,
    seed,
    epoch,
    packages,
    older,
    pins,
  }: Extract<HostMessage, { type: 'exec' }>): void {
    runtime
      .exec(
        {
          argv,
          files,
          cwd,
          env,
          seed,
          epoch,
          ...(packages ? { packages } : {}),
          ...(older ? { older } : {}),
          ...(pins ? { pins } : {}),
        },
        (stream, text) => say({ type: 'output', runId, stream, text }),
      )
      .then(({ code, detail }) => say({ type: 'exited', runId, code, detail }), failed(runId))
  }

  async function inspect(run: Run, { runId, id, process, table }: Extract<HostMessage, { type: 'inspect' }>) {
    const inspection = (await run.inspect?.(process, table)) ?? { error: 'This host cannot show tables.' }
    say({ type: 'inspected', runId, id, inspection })
  }

  /** Translates the numbers of connections, because each page counts its own. */
  function command(runId: string, asked: WorldCommand): WorldCommand {
    if (asked.type !== 'socket') return asked
    const ofRun = sockets.get(runId) ?? { own: new Map(), theirs: new Map() }
    sockets.set(runId, ofRun)
    let socket = ofRun.own.get(asked.socket)
    if (socket === undefined) {
      socket = runtime.newSocket()
      ofRun.own.set(asked.socket, socket)
      ofRun.theirs.set(socket, asked.socket)
    }
    return { ...asked, socket }
  }

  const withRun = (runId: string, act: (run: Run) => void): void => {
    void runs.get(runId)?.then(act, () => {})
  }

  function handle(message: HostMessage): void {
    switch (message.type) {
      case 'ping':
        return say({ type: 'pong', runId: message.runId, nonce: message.nonce })
      case 'start':
        return start(message.request, message.hasWorld)
      case 'command':
        return withRun(message.runId, (run) => run.send(command(message.runId, message.command)))
      case 'pace':
        return withRun(message.runId, (run) => run.pace(message.pace))
      case 'step':
        return withRun(message.runId, (run) => run.step())
      case 'inspect':
        return withRun(message.runId, (run) => void inspect(run, message))
      // A host's run cannot return to earlier moments, because real programs may be connected to it.
      case 'stopAt':
        return failed(message.runId)(new Error('a lab on a host cannot pause at events'))
      case 'goto':
        return failed(message.runId)(new Error('a lab on a host cannot go back in time'))
      case 'save':
      case 'kept':
        return failed(message.runId)(new Error('a lab on a host cannot save checkpoints'))
      case 'stop':
        return withRun(message.runId, (run) => void run.stop())
      case 'check':
        return check(message.runId, message.request, message.hasWorld)
      case 'bisect':
        return bisect(message)
      case 'record':
        return failed(message.runId)(new Error('a host does not record runs: the page does that itself'))
      case 'dropRecording':
        return
      case 'swarm':
        return swarm(message)
      case 'cancel':
        return searches.get(message.runId)?.abort()
      case 'pytest':
        return pytest(message)
      case 'exec':
        return exec(message)
      case 'world': {
        const question = questions.get(message.id)
        questions.delete(message.id)
        if (message.error === undefined) question?.resolve(message.response)
        else question?.reject(new Error(message.error))
      }
    }
  }

  return {
    receive(raw) {
      const attaching = attachSchema.safeParse(raw)
      if (attaching.success) return attach(attaching.data.runId)
      const parsed = hostMessageSchema.safeParse(raw)
      if (parsed.success) return handle(parsed.data)
      failed(String((raw as { runId?: unknown } | null)?.runId ?? ''))(
        new Error(`the host was sent a message that it does not know: ${parsed.error.message}`),
      )
    },
    gone() {
      open = false
      for (const leave of leaving) leave()
      for (const search of searches.values()) search.abort()
      // Closes the page's connections, because nobody reads from them any longer. (Closing one twice has no effect.)
      for (const [runId, { theirs }] of sockets)
        withRun(runId, (run) => {
          for (const socket of theirs.keys()) run.send({ type: 'socket', socket, act: { kind: 'close' } })
        })
      for (const { reject } of questions.values())
        reject(new Error('the page that simulates external APIs has disconnected'))
      questions.clear()
    },
  }
}
