import { parseDuration } from '../../lib/go-duration.ts'
import { SECOND } from '../../lib/time.ts'
import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import type { Run } from '../system/task.ts'
import { fetchUrl } from './http.ts'
import { readOptions } from './options.ts'
import { createExecCall, waitForExit, supervise, type Starter } from './command-wrappers.ts'

/** The common tools that wait for a server and then start a program. */

/** Tries an address such as db:5432 or a URL once a second. `seconds`: for how long; 0 for no limit. */
function* comesUp(call: Call, address: string, seconds: number, pause = 1): Run<boolean> {
  const deadline = call.deadline(seconds)
  const [, host = '', port = ''] = /^(?:tcp[46]?:\/\/)?([^/]*):(\d+)\/?$/.exec(address) ?? []
  if (host === '' && !/^(https?|file):/.test(address))
    throw new Failure(`a host and a port are needed, not "${address}"`)
  for (; call.machine.now < deadline; yield* call.sleep(Math.min(pause, (deadline - call.machine.now) / SECOND))) {
    if (address.startsWith('file:')) {
      if (call.status(address.slice('file://'.length))) return true
    } else if (host === '') {
      const response = yield* fetchUrl(call, { url: address, follows: true, deadline })
      if (typeof response !== 'string' && response.head.status < 300) return true
    } else {
      const socket = yield* call.machine.network.connect(call.context.task, host, Number(port), deadline)
      if (typeof socket !== 'string') return socket.close() ?? true
    }
  }
  return false
}

/** Splits arguments at --. */
function aroundDashes({ args }: Call): [own: string[], command: string[]] {
  const end = args.includes('--') ? args.indexOf('--') : args.length
  return [args.slice(0, end), args.slice(end + 1)]
}

/** Starts the command even after its timeout, unless it is strict. Source: https://github.com/vishnubob/wait-for-it */
const waitForIt: Starter = function* (call, execute) {
  const [own, command] = aroundDashes(call)
  const { has, value, operands } = readOptions(call, 'h|host= p|port= t|timeout= s|strict q|quiet service=', false, own)
  const address = operands[0] ?? value('service') ?? `${value('h')}:${value('p')}`
  const [seconds, start] = [Number(value('t') ?? 15), call.machine.now]
  const say = (text: string): void => call.err(has('q') ? '' : `${call.name}: ${text}\n`)
  say(seconds > 0 ? `waiting ${seconds} seconds for ${address}` : `waiting for ${address} without a timeout`)
  const isUp = yield* comesUp(call, address, seconds)
  const waited = Math.round((call.machine.now - start) / SECOND)
  say(
    isUp
      ? `${address} is available after ${waited} seconds`
      : `timeout occurred after waiting ${seconds} seconds for ${address}`,
  )
  if (!isUp && (has('s') || command.length === 0)) return 124
  return command.length === 0 ? 0 : yield* execute(createExecCall(call, command))
}

/** Source: https://github.com/eficode/wait-for */
const waitFor: Starter = function* (call, execute) {
  const [own, command] = aroundDashes(call)
  const { value, operands } = readOptions(call, 't|timeout= q|quiet', false, own)
  if (!(yield* comesUp(call, operands[0] ?? '', Number(value('t') ?? 15)))) throw new Failure('Operation timed out')
  return command.length === 0 ? 0 : yield* execute(createExecCall(call, command))
}

/** Stays, as the parent of the command. Source: https://github.com/jwilder/dockerize */
const dockerize: Starter = function* (call, execute) {
  const { args } = call
  const given: [name: string, value: string][] = []
  for (let match; (match = /^--?([\w-]+)(?:=(.*))?$/.exec(args[0] ?? ''));) {
    if (!/^(wait|timeout|wait-retry-interval)$/.test(match[1]!))
      throw new Unsupported(
        `a lab's \`dockerize\` has no option -${match[1]}`,
        'It only waits: use -wait and -timeout.',
      )
    args.shift()
    given.push([match[1]!, match[2] ?? args.shift() ?? ''])
  }
  const secondsOf = (name: string, otherwise: string): number => {
    const text = given.findLast(([one]) => one === name)?.[1] ?? otherwise
    const duration = parseDuration(text)
    if (duration === null) throw new Failure(`invalid value "${text}" for flag -${name}`, 2)
    return Number(duration) / SECOND
  }
  const deadline = call.deadline(secondsOf('timeout', '10s'))
  for (const [, address] of given.filter(([name]) => name === 'wait')) {
    call.err(`Waiting for: ${address}\n`)
    if (
      !(yield* comesUp(
        call,
        address,
        Math.max(1, deadline - call.machine.now) / SECOND,
        secondsOf('wait-retry-interval', '1s'),
      ))
    )
      throw new Failure(`Timeout waiting on dependencies to become available: ${address}`)
  }
  const command = args.slice(args[0] === '--' ? 1 : 0)
  return command.length === 0 ? 0 : yield* waitForExit(supervise(call, execute, command))
}

/** The program /wait, which its variables configure. Source: https://github.com/ufoscout/docker-compose-wait */
const composeWait: Starter = function* (call, execute) {
  const { env } = call.context
  const number = (name: string, older: string, otherwise: number): number =>
    Number(env[name] ?? env[older] ?? otherwise)
  const listed = (name: string): string[] =>
    env[name]
      ?.split(/\s*,\s*/)
      .map((one) => one.trim())
      .filter(Boolean) ?? []
  yield* call.sleep(number('WAIT_BEFORE', 'WAIT_BEFORE_HOSTS', 0))
  const deadline = call.deadline(number('WAIT_TIMEOUT', 'WAIT_HOSTS_TIMEOUT', 30))
  for (const address of [...listed('WAIT_HOSTS'), ...listed('WAIT_PATHS').map((path) => `file://${path}`)])
    if (
      !(yield* comesUp(
        call,
        address,
        Math.max(1, deadline - call.machine.now) / SECOND,
        Number(env['WAIT_SLEEP_INTERVAL']) || 1,
      ))
    )
      throw new Failure(`Timeout! ${address} is still not reachable`)
  yield* call.sleep(number('WAIT_AFTER', 'WAIT_AFTER_HOSTS', 0))
  return env['WAIT_COMMAND'] ? yield* execute(createExecCall(call, env['WAIT_COMMAND'].trim().split(/\s+/))) : 0
}

export const WAITERS: Record<string, Starter> = {
  'wait-for-it': waitForIt,
  'wait-for-it.sh': waitForIt,
  'wait-for': waitFor,
  'wait-for.sh': waitFor,
  dockerize,
  wait: composeWait,
}
