import type { FaultSpec } from '../../contract/faults.ts'
import { getServerSystem } from '../../contract/lab.ts'
import type { Injected, Trial } from '../../contract/swarm.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { drawSchedule } from '../search/random-faults.ts'
import { getResponseStatus, type SentRequest } from '../scenario/sent-requests.ts'
import { endOfFaults, ofKind, type TrialRunner, type Run } from './trial-runner.ts'
import { isHousekeeping } from './messages.ts'
import { DISK, getFaultedLink, OUTAGE, Plan } from './plan.ts'
import type { RuleViolation, Rule } from './rule.ts'
import type { Action, Link } from './action.ts'
import { interleaveLists, linkName, pickSampleActions, type Survey } from './survey.ts'

/** The time to recover from an outage that no request has met. */
const QUIET = 30 * SECOND
/** And from one that may have opened a circuit breaker, which commonly stays open for a minute. */
const LONG_QUIET = 70 * SECOND

/** [E34] Once a fault has been cleared, the system works again. */
export const recovery: Rule = {
  name: 'recovery',

  aims: ({ links, points }) =>
    interleaveLists([
      ...links.map((link) => {
        const samples = pickSampleActions(link.actions)
        const trials =
          samples.length === 0
            ? [new Plan().inject({ type: 'down' }, link, OUTAGE).trial(QUIET)]
            : [...samples.map((one) => afterOutage(one, link, false)), afterOutage(samples.at(-1)!, link, true)]
        return trials.map((trial) => ({ subject: linkName(link), trial: () => trial }))
      }),
      points.map(({ service, spec, action }) => ({
        subject: `${service} disk`,
        trial: () => afterOutage(action, { to: service }, true, spec),
      })),
    ]),

  judge: async (run, runner) =>
    (await exited(run, runner)) ?? (await failing(run, runner)) ?? (await deaf(run, runner)),

  simpler: (trial) => (trial.faults.length > 1 ? trial.faults.map((fault) => ({ ...trial, faults: [fault] })) : []),
}

/** Uses a link, closes its connections as a restart of the other end would, and uses it again much later. */
function afterOutage(action: Action, link: Partial<Link>, isBusy: boolean, spec: FaultSpec = { type: 'down' }): Trial {
  const plan = new Plan()
    .prepare(action)
    .send(action)
    .nextRound()
    .wait(2 * SECOND)
  if (isBusy) plan.prepare(action)
  plan.inject(spec, link, OUTAGE)
  if (isBusy) plan.send(action).nextRound()
  plan.wait(OUTAGE + (isBusy ? LONG_QUIET : QUIET))
  return plan
    .prepare(action)
    .send(action)
    .nextRound()
    .prepare(action)
    .send(action)
    .trial(2 * SECOND)
}

/** [E34] A seed's faults on the links (E1) during one round of requests, and another round long afterwards. */
export function randomTrial(seed: number, { actions, links }: Survey): Trial | null {
  const length: Ns = actions.reduce((sum, { takes }) => sum + takes + SECOND / 2, SECOND)
  const drawn = drawSchedule(seed, { links, processes: [], crash: [] }, length).filter(isCommon)
  if (drawn.length === 0) return null
  const plan = new Plan().add(drawn)
  for (const action of actions) plan.send(action)
  plan.nextRound().wait(LONG_QUIET + SECOND)
  for (const action of actions) plan.send(action)
  return plan.trial(2 * SECOND)
}

/** Bytes that vanish for good would only show again that a driver has no timeout (E32). */
const isCommon = (fault: Injected): boolean => fault.kind === 'fault' && fault.command.spec.type !== 'timeout'

async function exited(run: Run, runner: TrialRunner): Promise<RuleViolation | null> {
  const exit = ofKind(run.events, 'process.exit').findLast(({ process }) => !run.running.includes(process))
  if (!exit || exit.cause === 'limit' || !(await runner.run(idle(run))).running.includes(exit.process)) return null
  const service = run.serviceOf(exit.process)
  const { to } = getFaultedLink(run.trial)
  return {
    title: `${service} exits when ${to === DISK ? `${DISK} fails` : `it loses its connection to ${to}`}, and nothing restarts it`,
    fix: to === DISK ? 'clean-up' : 'exit',
    event: exit,
    clue: { service, line: 'traceback' },
    claim: { lab: { kind: 'runs', service } },
  }
}

/** The control, for as long as the run with its faults. */
const idle = ({ trial }: Run): Trial => ({
  ...trial,
  faults: [],
  rest: trial.rest! + (trial.requests.length > 0 ? 0 : endOfFaults(trial)),
})

const isServed = (sent: SentRequest | undefined): boolean =>
  sent !== undefined && getResponseStatus(sent) > 0 && getResponseStatus(sent) < 500

async function failing(run: Run, runner: TrialRunner): Promise<RuleViolation | null> {
  const over = run.from + endOfFaults(run.trial)
  const late = run.sent.flatMap((sent, request) => (sent && sent.at >= over + QUIET ? [{ sent, request }] : []))
  const failed = late.filter(({ sent }) => !isServed(sent))
  if (failed.length === 0) return null
  const control = await runner.control(run)
  const first = failed.find(({ request }) => isServed(control.sent[request]))
  if (!first) return null
  const { sent, request } = first
  const { from, to } = getFaultedLink(run.trial)
  const got = getResponseStatus(sent) === 0 ? 'no response' : `status ${getResponseStatus(sent)}`
  const seconds = Math.floor((sent.at - over) / SECOND)
  const isLasting = failed.length === late.length
  const isPool = !isLasting && runner.lab.services.some((one) => one.name === to && getServerSystem(one) === 'postgres')
  return {
    title: isLasting
      ? `${from} does not recover from an outage of ${to}: ${seconds} s later, ${formatRequestLabel(sent)} still gets ${got}`
      : `${formatRequestLabel(sent)} gets ${got} although ${to} has been back for ${seconds} s${isPool ? `, because ${from} uses a dead connection` : ''}`,
    fix: isPool ? 'stale-pool' : to === DISK ? 'clean-up' : 'reconnect',
    event: sent.outcome ?? run.log.at(-1)!,
    request,
    clue: { service: from, request, line: 'traceback' },
    claim: { response: [{ kind: 'served', when: `although ${to} has been back for ${seconds} s` }] },
  }
}

/** A consumer that gets no more messages, although they are still being sent. */
async function deaf(run: Run, runner: TrialRunner): Promise<RuleViolation | null> {
  const { from, to } = getFaultedLink(run.trial)
  const since = ({ events, from: began }: Run) => events.filter(({ t }) => t >= began + endOfFaults(run.trial))
  const messages = (one: Run) =>
    ofKind(since(one), 'bus.produce', 'bus.deliver').filter((event) => event.process === to && !isHousekeeping(event))
  const received = (one: Run) =>
    ofKind(messages(one), 'bus.deliver').filter((event) => one.serviceOf(event.to) === from)
  if (messages(run).length === 0 || received(run).length > 0) return null
  const [usual] = received(await runner.control(run))
  const channels = ofKind(messages(await runner.control(run)), 'bus.produce').filter(
    ({ message }) => message === usual?.message,
  )
  const waiting = ofKind(messages(run), 'bus.produce').find(({ channel }) => channel === channels[0]?.channel)
  if (!waiting || received(await runner.run({ ...run.trial, rest: 2 * LONG_QUIET })).length > 0) return null
  return {
    title: `${from} never receives another message after it has lost its connection to ${to}`,
    fix: 'reconnect',
    event: waiting,
    clue: { service: from, line: 'connect' },
    claim: {
      lab: {
        kind: 'consumes',
        service: from,
        channel: usual!.channel,
        after: endOfFaults(run.trial),
        within: 2 * LONG_QUIET,
      },
    },
  }
}
