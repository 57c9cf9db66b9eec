import type { Lab } from '../../../contract/lab.ts'
import { findClosestName } from '../../../lib/closest-name.ts'
import { ofKind } from './observations.ts'
import { diagnoseRejection } from './rejections.ts'
import {
  createFinding,
  belongsToCall,
  getEventOrigin,
  requestText,
  getCallStatus,
  type Call,
  type CauseFinding,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

const QUOTED = 120

/** [G44] A service has connected to a port on which nothing ever listens. */
export function diagnoseWrongPort(scene: FailureContext, lab: Lab): CauseFinding | undefined {
  const { sources } = scene
  const listening = scene.events('net.listen')
  const portsOf = (name: string): number[] => [
    ...(lab.services.find((service) => service.name === name)?.ports ?? []),
    ...listening.filter(({ process }) => sources.serviceOf(process) === name).map(({ port }) => port),
  ]
  for (const refused of scene.events('net.refused')) {
    const [from, to] = [sources.serviceOf(refused.from), sources.serviceOf(refused.to)]
    const ports = [...new Set(portsOf(to))]
    if (!lab.services.some(({ name }) => name === from) || ports.includes(refused.port)) continue
    const hosts = from === to ? ['localhost', '127.0.0.1', '0.0.0.0', to] : [to]
    const written = sources.written((text) =>
      hosts.some(
        (host) => text.includes(`${host}:${refused.port}`) || (refused.port === 80 && text.includes(`//${host}`)),
      ),
    )
    if ((ports.length === 0 && from !== to) || (written.length === 0 && !scene.isMeanwhile(refused))) continue
    const owner = lab.services.find(({ name }) => portsOf(name).includes(refused.port))?.name
    const why =
      from === to
        ? `${from} connected to port ${refused.port} of its own container, where nothing listens. \`localhost\` is never another service${owner ? `: ${owner} listens on that port` : ''}.`
        : `${from} connected to port ${refused.port} of ${to}, where nothing listens: ${to} listens on ${ports.join(', ')}.`
    return address(scene, why, refused, written, `port ${from} ${to} ${refused.port}`)
  }
  return undefined
}

/** [G44] A service has looked up a name that no service has. */
export function diagnoseWrongHost(scene: FailureContext, lab: Lab): CauseFinding | undefined {
  const { sources } = scene
  const names = lab.services.map(({ name }) => name)
  const lookUps = scene.events('dns')
  const known = new Set([...names, ...lookUps.filter(({ ok }) => ok).map(({ name }) => name)])
  for (const lookUp of lookUps) {
    const from = sources.serviceOf(lookUp.process)
    const before = scene.log[lookUp.seq - 1]
    const isInjected = before?.kind === 'fault.hit' && before.process === lookUp.process && before.t === lookUp.t
    if (isInjected || known.has(lookUp.name) || !names.includes(from)) continue
    const written = sources.written((text) =>
      ['//', '@', '"', "'", ' '].some((before) =>
        [':', '/', '"', "'"].some((after) => text.includes(before + lookUp.name + after)),
      ),
    )
    const addresses = written.filter(
      ({ text }) => text.includes(`//${lookUp.name}`) || text.includes(`${lookUp.name}:`),
    )
    // A fault may have made the name fail.
    if (written.length === 0 && (scene.isDisturbed || !scene.isMeanwhile(lookUp))) continue
    const meant = findClosestName(lookUp.name, names)
    const why = `${from} looked up the host \`${lookUp.name}\`, which does not exist. ${meant ? `Did you mean \`${meant}\`?` : `The services are ${names.join(', ')}.`}`
    return address(scene, why, lookUp, addresses.length > 0 ? addresses : written, `host ${from} ${lookUp.name}`)
  }
  return undefined
}

function address(
  scene: FailureContext,
  why: string,
  event: { process: string; seq: number },
  written: Line[],
  mistake: string,
): CauseFinding {
  const raised = ofKind(scene.observations, 'raise').find((one) => one.process === event.process && one.seq > event.seq)
  const call = raised && /Connect|OSError|gaierror|Operational/.test(raised.type) ? scene.sources.at(raised) : undefined
  const where = written[0]
    ? ` The address is at ${placeText(written[0])}.`
    : call
      ? ` The call is at ${placeText(call)}.`
      : ''
  const isWritten = written.length > 0 || (call !== undefined && scene.sources.isNew(call))
  return { ...createFinding(why + where, [...written.slice(0, 2), call]), ...(isWritten && { mistake }) }
}

/** [G44] A call of one service to another that got an error response, or none. */
export function diagnoseFailedCall(scene: FailureContext): CauseFinding | undefined {
  const { sources } = scene
  const failed = scene.calls.flatMap((call) => {
    const { request, outcome } = call
    const isFailed = outcome !== undefined && (getCallStatus(call) === 0 || getCallStatus(call) >= 400)
    const isInjected = outcome?.kind === 'http.response' && outcome.fault !== undefined
    const line = isFailed && !isInjected && request.request === undefined ? callerOf(scene, call) : undefined
    if (!line || isProvokedRejection(scene, call)) return []
    const rejection = diagnoseRejection(scene, call)
    return rejection || scene.concerns(getEventOrigin(request)) ? [{ call, line, rejection }] : []
  })
  // Unless the check's own request has failed, an error response may well be what it has asked for.
  const one =
    failed.find(({ rejection }) => rejection) ??
    (scene.call && getCallStatus(scene.call) >= 400 ? failed.at(-1) : undefined)
  if (!one) return undefined
  const { call, line, rejection } = one
  const { from, to } = call.request
  const sent = `At ${placeText(line)}, ${sources.serviceOf(from)} sent ${requestText(call)} to ${sources.serviceOf(to)}`
  const text = `${sent}, and got ${outcomeText(call, rejection !== undefined)}.${rejection ? ` ${rejection.text}` : ''}`
  // A caller that passes on invalid input gets a 422 by design. So does a proxy get a 404 or a 405.
  const isInvalidInput = getCallStatus(call) === 422 && scene.isStatusWanted && findParent(scene, call)
  const isWrong = rejection && !isPassedOn(scene, call) && !isInvalidInput
  const finding = createFinding(text, [line, ...(rejection?.code.slice(0, 2) ?? [])])
  return {
    ...finding,
    ...(isWrong && finding.code.some((code) => sources.isNew(code)) && { mistake: `call ${placeText(line)}` }),
  }
}

const findParent = ({ calls }: FailureContext, { request }: Call): Call | undefined =>
  calls.find((one) => belongsToCall(one, getEventOrigin(request)))

/** [G62] Whether the check has sent a rejected request itself, through a proxy, and has no quarrel with its status. */
export const isProvokedRejection = (scene: FailureContext, call: Call): boolean =>
  getCallStatus(call) >= 400 && isPassedOn(scene, call) && scene.isStatusWanted

/** A proxy may drop a prefix of the path, and rewrite the query. */
function isPassedOn(scene: FailureContext, call: Call): boolean {
  const parent = findParent(scene, call)
  const pathOf = ({ request }: Call): string => request.path.split('?')[0]!
  return parent?.request.method === call.request.method && pathOf(parent).endsWith(pathOf(call))
}

function outcomeText({ outcome }: Call, isExplained: boolean): string {
  if (outcome?.kind !== 'http.response') return `no response: ${outcome?.error}`
  const body = outcome.body.text.trim().replace(/[\s`]+/g, ' ')
  if (isExplained || body === '') return String(outcome.status)
  return `${outcome.status} \`${body.length > QUOTED ? `${body.slice(0, QUOTED - 1)}\u2026` : body}\``
}

function callerOf({ observations, sources }: FailureContext, { request }: Call): Line | undefined {
  const call = ofKind(observations, 'call').findLast(
    (one) =>
      one.process === request.from && one.seq <= request.seq && one.request === `${request.method} ${request.path}`,
  )
  return call && sources.at(call)
}
