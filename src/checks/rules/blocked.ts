import type { EventOf } from '../../contract/events.ts'
import type { Trial } from '../../contract/swarm.ts'
import { MS, SECOND } from '../../lib/time.ts'
import { formatRequestLabel } from '../search/finding-text.ts'
import { sliceTrialEvents, ofKind, type Run } from './trial-runner.ts'
import { getFaultedLink, Plan } from './plan.ts'
import type { Rule } from './rule.ts'
import type { Action, Link } from './action.ts'
import { linkName } from './survey.ts'

type Block = EventOf<'process.blocked'>

/** What asyncio's debug mode calls a slow callback. */
const NOTICEABLE = 100 * MS
const LATENCY = 150

/**
 * [E33] A handler does not block the event loop. A loop may belong to one request alone, as in Flask, so a second
 * request has to be seen waiting.
 */
export const blocked: Rule = {
  name: 'blocked',

  aims({ actions, run }, runner) {
    const aim = (action: Action, subject: string, link?: Link) => ({
      subject,
      async trial() {
        const plan = new Plan().prepare(action)
        if (link) plan.inject({ type: 'latency', latency: LATENCY }, link, 5 * SECOND)
        return withBystander(await runner.run(plan.send(action).trial(SECOND)))
      },
    })
    return actions.flatMap((action) => {
      const blocks = ofKind(action.events, 'process.blocked').filter(({ file }) => file)
      const long = blocks.find(isNoticeable)
      if (long) return [aim(action, `${run.serviceOf(long.process)} ${long.file}:${long.line}`)]
      return action.links
        .filter(({ from }) => blocks.some(({ process }) => run.serviceOf(process) === from))
        .map((link) => aim(action, linkName(link), link))
    })
  },

  async judge(run) {
    const request = run.sent.length - 2
    const [sent, bystander] = run.sent.slice(request)
    const { outcome } = bystander ?? {}
    if (!sent || !bystander || outcome?.kind !== 'http.response') return null
    const block = ofKind(run.events, 'process.blocked').find(
      (one) => isNoticeable(one) && one.process === outcome.process && one.since < bystander.at && bystander.at < one.t,
    )
    if (!block || outcome.t < block.t) return null
    const service = run.serviceOf(block.process)
    const how =
      run.trial.faults.length > 0
        ? `while it waits for ${getFaultedLink(run.trial).to}`
        : `for ${Math.round((block.t - block.since) / MS)} ms`
    return {
      title: `${formatRequestLabel(sent)} blocks the event loop ${how}, so ${service} cannot serve other requests`,
      fix: 'blocking',
      event: block,
      request,
      clue: { line: 'event' },
      claim: { lab: { kind: 'never-blocks', service, longest: NOTICEABLE } },
    }
  },
}

const isNoticeable = ({ t, since, file }: Block): boolean => Boolean(file) && t - since >= NOTICEABLE

/** Adds a request that needs no work, and arrives during the first block of the trial's last request. */
function withBystander(run: Run): Trial | null {
  const block = ofKind(sliceTrialEvents(run, run.sent.length - 1), 'process.blocked').find(isNoticeable)
  const port = ofKind(run.log, 'process.ready').findLast(({ process }) => process === block?.process)?.port
  if (!block || !port) return null
  const { ip, service } = ofKind(run.log, 'process.start').findLast(({ process }) => process === block.process)!
  const url = `http://${service === block.process ? service : ip}:${port}/no-such-page`
  const at = Math.ceil((block.since - run.from) / MS) * MS + 10 * MS
  const bystander = { at, request: { method: 'GET', url, headers: [], body: '' } }
  return { ...run.trial, requests: [...run.trial.requests, bystander] }
}
