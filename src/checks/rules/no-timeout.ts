import { hasProgram } from '../../contract/lab.ts'
import type { Trial } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import type { Action, Link } from './action.ts'
import { endOfFaults, sliceTrialEvents, ofKind, type TrialRunner, type Run } from './trial-runner.ts'
import { getFaultedLink, Plan } from './plan.ts'
import type { Rule } from './rule.ts'
import { callsOn, interleaveLists, linkName } from './survey.ts'

/** The default of aiohttp is five minutes, and that of the clients for language models is ten. */
const PATIENCE = 620 * SECOND
/** Most calls have been given up by then, which spares the long run. */
const FIRST_LOOK = 35 * SECOND

/**
 * [E32] An HTTP or gRPC call is given up in the end. Databases and brokers are left out: their drivers wait for ever by
 * default, so nearly every project would be accused of what is a common choice.
 */
export const noTimeout: Rule = {
  name: 'no-timeout',

  aims: ({ links, run }, runner) =>
    interleaveLists(
      links.map((link) =>
        link.actions
          .filter((action) => callsOn(link, action.events, run).length > 0)
          .map((action) => ({
            subject: linkName(link),
            trial: () => hangDuring(action, link, runner),
          })),
      ),
    ),

  async judge(run, runner) {
    const { to } = getFaultedLink(run.trial)
    const call = openCall(run, to, runner)
    // A stream stays open without any fault.
    if (!call || openCall(await runner.run({ ...run.trial, faults: [], rest: FIRST_LOOK }), to, runner)) return null
    const from = run.serviceOf(call.from)
    const request = run.sent.length - 1
    return {
      title: `${from} calls ${to} without a timeout, and is still waiting after ten minutes if ${to} hangs`,
      fix: 'timeout',
      event: call,
      clue: { service: from, request, line: 'call' },
      claim: { lab: { kind: 'gives-up', from, to, after: run.trial.faults[0]!.at - SECOND / 10 } },
    }
  },
}

async function hangDuring(action: Action, link: Link, runner: TrialRunner): Promise<Trial | null> {
  for (const isOpen of [false, true]) {
    const held = (time: number): Trial => {
      const plan = isOpen ? new Plan().prepare(action).send(action).nextRound() : new Plan()
      return plan.prepare(action).inject({ type: 'hang' }, { to: link.to }, time).send(action).trial(0)
    }
    const look = await runner.run(held(FIRST_LOOK))
    if (openCall(look, link.to, runner)) return held(PATIENCE)
    // gRPC and TLS make no call until a handshake has ended, so they have to be tried on an open connection.
    if (
      callsOn(link, sliceTrialEvents(look, look.sent.length - 1), look).some(
        ({ t }) => t < look.from + endOfFaults(look.trial),
      )
    )
      break
  }
  return null
}

/** The first call of one of the project's programs for the trial's last request, unless that has given it up. */
function openCall(run: Run, to: string, { lab }: TrialRunner) {
  const over = run.from + (run.trial.faults.length > 0 ? endOfFaults(run.trial) : Infinity)
  const events = sliceTrialEvents(run, run.sent.length - 1).filter(({ t }) => t < over)
  const [call, ...retries] = lab.services
    .filter(hasProgram)
    .flatMap(({ name }) => callsOn({ from: name, to }, events, run))
  if (!call) return undefined
  const hasEnded = ofKind(events, 'http.response', 'http.failed').some(({ exchange }) => exchange === call.exchange)
  // A caller may also stop waiting, and leave the call to a thread.
  const hasMovedOn = [
    ...retries,
    ...ofKind(events, 'http.response').filter(({ process }) => process === call.from),
  ].some(({ t }) => t > call.t + SECOND / 10)
  return hasEnded || hasMovedOn ? undefined : call
}
