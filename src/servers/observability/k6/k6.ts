import type { LoadTest } from '../../../contract/k6.ts'
import { plural } from '../../../lib/plural.ts'
import { msToNs } from '../../../lib/time.ts'
import { readLoadTest } from '../../../lab/k6/config.ts'
import { callAnswered, callClosed, callConnected, callTimedOut, type CompletedCall } from '../../http/call.ts'
import { readServerConfig } from '../../read-config.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { onResponse, sendNextRequest, interrupt, isBusy, iterate } from './iterations.ts'
import { add } from './metrics.ts'
import { arrivalAt, sumStageDurations, buildVuSchedule } from './schedule.ts'
import { getScenario, type Due, type State, type Step } from './state.ts'
import { summarise } from './summary.ts'

/** k6's exit codes. Source: https://grafana.com/docs/k6/latest/reference/exit-codes/ */
const EXIT = { thresholds: 99, config: 104, aborted: 105 }

/** k6: sends requests to the lab's services by the scenarios of its file, sums up what came back, and ends. */
export const k6: SimulatedServer<State> = {
  start(io, { name, argv: command }) {
    const { config: test, problems } = readServerConfig(io, name, command, readLoadTest)
    if (!test || problems.length > 0)
      throw new ServerExit(
        problems
          .map(({ file, line, message }) => `level=error msg=${JSON.stringify(`${file}:${line}: ${message}`)}`)
          .join('\n'),
        EXIT.config,
      )
    io.log(openingOf(test))
    test.scenarios.forEach(({ startTime }, begin) => io.at(io.now + msToNs(startTime), { begin } satisfies Due))
    return {
      test,
      running: test.scenarios.map(() => ({ users: [], wanted: 0, begun: 0, phase: 'ahead' })),
      calls: new Map(),
      metrics: new Map(),
      checks: new Map(),
      interrupted: 0,
      nextUser: 1,
      started: io.now,
    }
  },
  opened: () => {},
  data: (io, state, fd, bytes) => after(io, state, callAnswered(io, state.calls, fd, bytes)),
  closed: (io, state, fd) => after(io, state, callClosed(io, state.calls, fd)),
  connected(io, state, fd, isConnected) {
    const step = state.calls.get(fd)?.what
    if (step && isConnected) step.sent = io.now
    after(io, state, callConnected(io, state.calls, fd, isConnected))
  },
  timer(io, state, what) {
    const due = what as Due
    if ('late' in due) after(io, state, callTimedOut(io, state.calls, due))
    else act(io, state, due)
    endIfDone(io, state)
  },
  stopping(io, state) {
    io.log(summarise(resultOf(io, state)).text)
    throw new ServerExit(
      'level=error msg="test run was aborted because k6 received a \'terminated\' signal"',
      EXIT.aborted,
    )
  },
  disk: () => null,
}

function after(io: ServerIo, state: State, ended: CompletedCall<Step> | null): void {
  if (!ended) return
  onResponse(io, state, ended)
  endIfDone(io, state)
}

function act(io: ServerIo, state: State, due: Exclude<Due, { late: number }>): void {
  if ('begin' in due) begin(io, state, due.begin)
  else if ('arrival' in due) arrive(io, state, due.arrival, due.n)
  else if ('users' in due) want(io, state, due.scenario, due.users)
  else if ('next' in due) sendNextRequest(io, state, due.next)
  else if ('iterate' in due) iterate(io, state, due.iterate, due.user)
  else if ('dismiss' in due) {
    const { wanted, users } = state.running[due.dismiss]!
    if (due.user >= wanted && users[due.user]!.iterations === due.iteration) interrupt(io, state, due.dismiss, due.user)
  } else if ('stop' in due) {
    const running = state.running[due.stop]!
    if (running.phase === 'running') running.phase = 'stopping'
    io.at(io.now + msToNs(getScenario(state, due.stop).gracefulStop), { end: due.stop } satisfies Due)
  } else state.running[due.end]!.users.forEach((_, user) => interrupt(io, state, due.end, user))
}

function begin(io: ServerIo, state: State, scenario: number): void {
  const { executor } = getScenario(state, scenario)
  state.running[scenario]!.phase = 'running'
  io.at(io.now + msToNs(executor.kind === 'iterations' ? executor.maxDuration : sumStageDurations(executor.stages)), {
    stop: scenario,
  } satisfies Due)
  if (executor.kind === 'iterations') want(io, state, scenario, executor.vus)
  else if (executor.kind === 'vus')
    for (const { at, users } of buildVuSchedule(executor)) io.at(io.now + at, { users, scenario } satisfies Due)
  else {
    hire(state, scenario, executor.vus)
    state.running[scenario]!.wanted = executor.maxVUs
    schedule(io, state, scenario, 0, io.now)
  }
}

/** Plans the next iteration of a rate. `start`: when the scenario began. */
function schedule(io: ServerIo, state: State, scenario: number, n: number, start: number): void {
  const { executor } = getScenario(state, scenario)
  const at = executor.kind === 'arrivals' ? arrivalAt(executor, n) : null
  if (at !== null) io.at(start + at, { arrival: scenario, n } satisfies Due)
}

/** An iteration of a rate begins with a user who rests, or with a new one. If there can be no more, it is dropped. */
function arrive(io: ServerIo, state: State, scenario: number, n: number): void {
  const { executor, name, startTime } = getScenario(state, scenario)
  const { users, wanted } = state.running[scenario]!
  let user = users.findIndex(({ begun }) => begun === null)
  if (user < 0 && users.length < wanted) user = hire(state, scenario, users.length + 1) - 1
  if (user >= 0) iterate(io, state, scenario, user)
  else add(state.metrics, state.test.thresholds, 'dropped_iterations', 1, { scenario: name })
  if (executor.kind === 'arrivals') schedule(io, state, scenario, n + 1, state.started + msToNs(startTime))
}

/** Changes the number of users who repeat their iteration. */
function want(io: ServerIo, state: State, scenario: number, wanted: number): void {
  const { executor } = getScenario(state, scenario)
  const running = state.running[scenario]!
  running.wanted = wanted
  hire(state, scenario, wanted)
  running.users.forEach(({ begun, iterations }, user) => {
    if (user < wanted) iterate(io, state, scenario, user)
    else if (begun !== null && executor.kind === 'vus')
      io.at(io.now + msToNs(executor.gracefulRampDown), {
        dismiss: scenario,
        user,
        iteration: iterations,
      } satisfies Due)
  })
}

function hire(state: State, scenario: number, count: number): number {
  const { users } = state.running[scenario]!
  while (users.length < count) users.push({ id: state.nextUser++, iterations: 0, begun: null })
  return users.length
}

function endIfDone(io: ServerIo, state: State): void {
  state.running.forEach((running, i) => {
    const { executor } = getScenario(state, i)
    const isWorkedOff =
      executor.kind === 'iterations' && running.begun >= executor.iterations * (executor.isShared ? 1 : executor.vus)
    if ((running.phase === 'stopping' || (running.phase === 'running' && isWorkedOff)) && !isBusy(running))
      running.phase = 'over'
  })
  if (state.running.some(({ phase }) => phase !== 'over')) return
  const { text, crossed } = summarise(resultOf(io, state))
  io.log(text)
  throw crossed.length > 0
    ? new ServerExit(
        `level=error msg="thresholds on metrics '${crossed.join(', ')}' have been crossed"`,
        EXIT.thresholds,
      )
    : new ServerExit('', 0)
}

const resultOf = (io: ServerIo, { test, metrics, checks, interrupted, started, nextUser }: State) => ({
  test,
  metrics,
  checks,
  interrupted,
  took: io.now - started,
  users: nextUser - 1,
})

const openingOf = ({ path, scenarios }: LoadTest): string =>
  [
    '     execution: local',
    `        script: ${path}`,
    '        output: -',
    '',
    `     scenarios: (100.00%) ${plural(scenarios.length, 'scenario')}`,
    ...scenarios.map(({ name, plan }) => `              * ${name}: ${plan}`),
    '',
  ].join('\n')
