import type { Condition, Step } from '../../lab/nginx/config.ts'
import { isAbsoluteUrl } from '../../lab/nginx/rewrite-directives.ts'
import { bytesOfByteString } from '../../lib/bytes.ts'
import type { Outcome, RequestContext } from './state.ts'
import { resolveContentType, kindAt } from './static-files.ts'
import { escapeArgument, splitQuery, unescapeUri, withQuery } from './uri.ts'
import { expand, matches } from './variables.ts'

/** Source: nginx/src/http/modules/ngx_http_rewrite_module.c and src/http/ngx_http_script.c */

export const REDIRECTS = [301, 302, 303, 307, 308]

/** `hasChanged`: the URI needs a new search for its location. */
interface Progress {
  hasChanged: boolean
}

/** Runs the directives of a server or a location. Returns what ends the request, or whether the URI has changed. */
export function runScript(turn: RequestContext, steps: readonly Step[]): Outcome | boolean {
  const progress = { hasChanged: false }
  const end = runSteps(turn, steps, progress)
  return end === 'stop' || end === null ? progress.hasChanged : end
}

function runSteps(turn: RequestContext, steps: readonly Step[], progress: Progress): Outcome | 'stop' | null {
  for (const step of steps) {
    const end = runStep(turn, step, progress)
    if (end !== null) return end
  }
  return null
}

function runStep(turn: RequestContext, step: Step, progress: Progress): Outcome | 'stop' | null {
  const { request } = turn
  switch (step.kind) {
    case 'set':
      if (step.name === 'args') request.args = expand(turn, step.value)
      else request.variables.set(step.name, expand(turn, step.value))
      return null
    case 'break':
      if (progress.hasChanged) request.hasLeftLocation = true
      progress.hasChanged = false
      return 'stop'
    case 'return':
      return returned(turn, step)
    case 'rewrite':
      return rewritten(turn, step, progress)
    case 'if': {
      if (holds(turn, step.condition) === step.condition.isNegated) return null
      // In a location, the block becomes the request's location. It inherits `proxy_pass`, but not `try_files`.
      if (request.location)
        request.scope = { ...(request.location.proxy && { proxy: request.location.proxy }), ...step.scope }
      return runSteps(turn, step.scope.script, progress)
    }
  }
}

function holds(turn: RequestContext, { operator, left, right }: Condition): boolean {
  const value = expand(turn, left)
  if (operator === '') return value !== '' && value !== '0'
  if (operator === '=') return value === expand(turn, right)
  if (operator === '~') return matches(turn.request, right, value)
  const kind = kindAt(turn, value)
  return operator === '-e' ? kind !== null : kind === (operator === '-f' ? 'file' : 'folder')
}

function returned(turn: RequestContext, { status, text = '' }: Extract<Step, { kind: 'return' }>): Outcome {
  if (REDIRECTS.includes(status)) return { kind: 'error', status, location: expand(turn, text) }
  if (text === '' && status >= 400) return { kind: 'error', status }
  const headers: [string, string][] = [['Content-Type', resolveContentType(turn.request)]]
  return { kind: 'content', status, headers, body: bytesOfByteString(expand(turn, text)) }
}

function rewritten(
  turn: RequestContext,
  { pattern, replacement, flag }: Extract<Step, { kind: 'rewrite' }>,
  progress: Progress,
): Outcome | 'stop' | null {
  const { request } = turn
  request.captures = []
  if (!matches(request, pattern, request.uri)) return null
  const wasEncoded = /[%+]/.test(splitQuery(request.target)[0])
  const encode = (value: string, isCapture: boolean): string =>
    isCapture && wasEncoded ? escapeArgument(value) : value
  const [path, query] = splitQuery(replacement.replace(/\?$/, ''))
  const kept = replacement.endsWith('?') ? '' : request.args
  const args = [expand(turn, query ?? '', encode), kept].filter(Boolean).join('&')
  if (flag === 'redirect' || flag === 'permanent' || isAbsoluteUrl(replacement)) {
    // nginx decodes the path again, but only its printable characters after the percent sign.
    const target = expand(turn, path, encode).replace(/%(2[6-9a-f]|[3-6][0-9a-f]|7[0-9a-e])/gi, unescapeUri)
    return { kind: 'error', status: flag === 'permanent' ? 301 : 302, location: withQuery(target, args) }
  }
  Object.assign(request, { uri: expand(turn, path), args, isInternal: true })
  if (request.uri === '') return { kind: 'error', status: 500 }
  progress.hasChanged = flag !== 'break'
  if (flag === 'break') request.hasLeftLocation = true
  return flag === '' ? null : 'stop'
}
