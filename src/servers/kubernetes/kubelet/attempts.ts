import { classifyCallError } from '../../../contract/call-error-kinds.ts'
import type { ContainerAction, HealthResponse, PodResponse } from '../../../contract/cluster.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import type { Attempt, Purpose, PodContext } from './worker.ts'

/** [KU6] One run of a probe or a hook, up to its result in the kubelet's words. Source: kubernetes/pkg/probe. */

/** A result with a `warning` is a success. */
export interface Result {
  error: string | null
  warning?: string
}

const REDIRECTS = [301, 302, 303, 307, 308]
const MAX_REQUESTS = 10

export function attempt(r: PodContext, purpose: Purpose, action: ContainerAction, timeout: Ns): void {
  send(r, purpose, { action, timeout, deadline: r.c.host.now + timeout, requests: 1 })
}

function send({ c: { host }, pod, worker }: PodContext, purpose: Purpose, next: Attempt): void {
  worker.attempts[purpose] = next
  host.act(pod.metadata.name, next.action, next.deadline - host.now, `${worker.starts} ${purpose}`)
}

/** Returns null if the attempt goes on, because it follows a redirect. */
export function evaluateAttempt(
  r: PodContext,
  purpose: Purpose,
  error: string | null,
  response?: PodResponse,
): Result | null {
  const last = r.worker.attempts[purpose]!
  const { action } = last
  const host = r.pod.status!.podIP!
  if (error !== null) return { error: failureOf(host, last, error) }
  if (response && 'state' in response) return { error: unhealthy(response) }
  if (!response || action.kind !== 'http') return { error: null }
  const { status, location, body } = response
  const stopped = { error: null, warning: `Probe terminated redirects, Response body: ${body}` }
  if (!location || !REDIRECTS.includes(status)) return stopped
  const from = urlOf(host, action)
  if (!URL.canParse(location, from)) return { error: `Get "${from}": failed to parse Location header "${location}"` }
  const to = new URL(location, from)
  if (to.hostname !== host) return stopped
  if (last.requests >= MAX_REQUESTS) return { error: `Get "${location}": stopped after ${MAX_REQUESTS} redirects` }
  const tls = to.protocol === 'https:'
  // A Host header of the probe's own survives only a relative redirect.
  const headers = action.headers?.filter(([name]) => !/^host$/i.test(name) || !URL.canParse(location))
  const port = Number(to.port || (tls ? 443 : 80))
  const next = { ...action, port, path: to.pathname + to.search, tls, headers }
  send(r, purpose, { ...last, action: next, requests: last.requests + 1 })
  return null
}

const urlOf = (host: string, { tls, port, path }: { tls?: boolean; port: number; path: string }): string =>
  `${tls ? 'https' : 'http'}://${host}:${port}${path}`

function unhealthy({ code, message, state }: HealthResponse): string | null {
  if (code === 'OK') return state === 'SERVING' ? null : `service unhealthy (responded with "${state}")`
  if (code === 'UNIMPLEMENTED')
    return `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`
  const name = code.toLowerCase().replace(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase())
  return `error: health rpc probe failed: rpc error: code = ${name} desc = ${message}`
}

function failureOf(host: string, { action, timeout }: Attempt, error: string): string {
  if (action.kind === 'command') return error
  const status = /^status (\d+)$/.exec(error)?.[1]
  if (status) return `HTTP probe failed with statuscode: ${status}`
  const address = `${host}:${action.port}`
  const kind = classifyCallError(error)?.cause
  if (action.kind === 'grpc')
    return kind === 'timed out'
      ? `timeout: health rpc did not complete within ${timeout / SECOND}s`
      : `timeout: failed to connect service "${address}" within ${timeout / SECOND}s: context deadline exceeded`
  const cause =
    kind === 'refused'
      ? `dial tcp ${address}: connect: connection refused`
      : kind === 'timed out'
        ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
        : kind === 'reset'
          ? 'read: connection reset by peer'
          : action.tls
            ? 'http: server gave HTTP response to HTTPS client'
            : 'EOF'
  return action.kind === 'http' ? `Get "${urlOf(host, action)}": ${cause}` : cause
}
