import type { Call } from '../system/call.ts'
import { baseName } from '../system/disk.ts'
import { NO_NAME, TIMED_OUT } from '../system/network.ts'
import type { Run } from '../system/task.ts'
import { fetchUrl, headText, NO_RESPONSE, oneUrl, save } from './http.ts'
import { readOptions } from './options.ts'

const WGET = `q|quiet no-verbose spider S|server-response O|output-document= T|timeout= t|tries= header= post-data=
  no-check-certificate no-proxy 4|inet4-only retry-connrefused waitretry=`

export function* wget(call: Call): Run {
  const { has, value, values, operands } = readOptions(
    call,
    WGET,
    false,
    call.args.map((arg) => arg.replace(/^-nv$/, '--no-verbose')),
  )
  const url = oneUrl(call, operands)
  // BusyBox's wget has one exit code for all failures, tries once, and sends GET even with --spider.
  const isGnu = call.machine.boot.image !== 'alpine'
  const method = has('post-data') ? 'POST' : has('spider') && isGnu ? 'HEAD' : 'GET'
  const request = { url, method, headers: values('header'), body: value('post-data'), follows: true }
  for (let attempt = 1; ; attempt++) {
    const result = yield* fetchUrl(call, { ...request, deadline: call.deadline(Number(value('T') ?? 900)) })
    if (typeof result === 'string') {
      if (!has('q')) call.err(`wget: ${url}: ${result}\n`)
      const retries = result === TIMED_OUT || result === NO_RESPONSE || (result !== NO_NAME && has('retry-connrefused'))
      if (!isGnu || !retries || attempt === Number(value('t') ?? 20)) return isGnu ? 4 : 1
      yield* call.sleep(Math.min(attempt, Number(value('waitretry') ?? 10)))
      continue
    }
    const { status, reason = '' } = result.head
    if (has('S'))
      call.err(
        headText(result.head)
          .replace(/(.+)\r\n/g, '  $1\n')
          .replace(/\r\n$/, ''),
      )
    if (status >= 400 && !has('q')) call.err(`wget: ${url}: ERROR ${status}: ${reason}\n`)
    if (status >= 400) return !isGnu ? 1 : status === 401 ? 6 : 8
    if (!has('spider'))
      save(call, value('O') ?? (baseName(url.replace(/^(\w+:\/\/)?[^/]*/, '')) || 'index.html'), result.body)
    return 0
  }
}
