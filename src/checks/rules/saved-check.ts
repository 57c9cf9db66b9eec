import type { Injected } from '../../contract/swarm.ts'
import type { Step, Yield } from '../../contract/workload.ts'
import { formatLabCall, quotePython } from '../../lib/python-codegen.ts'
import { MS, SECOND, type Ns } from '../../lib/time.ts'
import { getInjectionDuration } from '../search/random-faults.ts'
import { extractSentRequests, getResponseStatus, succeeded, type SentRequest } from '../scenario/sent-requests.ts'
import { listSetUpRequests } from '../scenario/set-up-requests.ts'
import { computeWarmUpTime } from '../scenario/warm-up.ts'
import { inRound, PLACEHOLDER } from '../scenario/workload.ts'
import type { TrialRunner, Run } from './trial-runner.ts'
import type { RuleViolation } from './rule.ts'

/** Stands for a variable while a request is written as Python. A number is valid anywhere in JSON. */
const STAND_IN = 7_310_559_000

/** The name of a finding's check, without `test_`. */
export const nameCheck = (cause: string): string =>
  cause
    .toLowerCase()
    .replaceAll(/https?:\/\/|[^a-z\d]+/g, '_')
    .replaceAll(/_+/g, '_')
    .replace(/_$/, '')
    .slice(0, 60)

/** [E41] Writes a trial as a pytest check, which fails for as long as the violation is there. */
export function savedCheck(name: string, violation: RuleViolation, run: Run, { lab, scenario }: TrialRunner): string {
  const { request, write, assertions } = violation
  const last = Math.max(request ?? (write === undefined ? Infinity : -1), write ?? -1)
  const sent = run.sent.filter(
    (one, i): one is SentRequest =>
      one !== undefined && i <= last && (write === undefined || i <= write || i === request),
  )
  const tested = run.sent.at(write ?? request ?? -1)?.of?.step.endpoint
  const before = neededOf(scenario.workload?.setup ?? [], run, sent, tested)
  const script = new Script([...before, ...sent])
  if (computeWarmUpTime(lab) > 0)
    script.lines.push(
      `lab.sleep(${computeWarmUpTime(lab) / SECOND})  # Services that declare no port may still be starting.`,
    )
  script.lines.push(...listSetUpRequests(scenario).map((one) => formatLabCall(one)))
  // Most assertions also hold if the request never gets as far as the bug, as when a table is missing.
  const control = before.find((one) => one.of!.step.endpoint === tested && succeeded(one))
  for (const one of before) script.send(one, one === control ? 'control' : undefined)

  const faults = run.trial.faults.map((fault) => ({ at: run.from + fault.at, fault }))
  const acts = [...faults, ...sent.map((one) => ({ at: one.at, one }))].sort((a, b) => a.at - b.at)
  let now = acts[0]?.at ?? 0
  if (control) script.sleep(now - control.outcome!.t)
  if (assertions.some((line) => /\bstarted\b/.test(line))) script.lines.push('started = lab.now')
  const wait = (until: Ns): void => {
    script.sleep(until - now)
    now = Math.max(now, until)
  }
  for (const act of acts) {
    const copies = 'one' in act ? sent.filter(({ at }) => at === act.at) : []
    if ('one' in act && copies.at(-1) !== act.one) continue
    wait(act.at)
    if ('fault' in act) script.lines.push(...injection(act.fault))
    else {
      const isWrite = write !== undefined && act.one === run.sent[write]
      const isShown =
        request !== undefined && act.one === run.sent[request] && assertions.some((line) => /\bresponses?\b/.test(line))
      script.send(
        act.one,
        isWrite ? 'write' : !isShown ? undefined : copies.length > 1 ? 'responses' : 'response',
        copies.length,
      )
      now = Math.max(now, act.one.outcome?.t ?? now)
    }
  }
  if (request === undefined) wait(Math.ceil((run.schedule.until - now) / SECOND) * SECOND + now)
  const body = [
    quotePython(`Guards against this bug: ${violation.title}`).replace(/^"|"$/g, '"""'),
    ...script.lines,
    '',
    ...assertions,
  ]
  const imports = script.lines.some((line) => line.includes('re.search(')) ? 'import re\n\n' : ''
  return `${imports}from faultline.lab import Lab\n\n\ndef test_${name}(lab: Lab):\n${body.map((line) => (line === '' ? '\n' : `    ${line}\n`)).join('')}`
}

/** The set-up's steps that these requests depend on. One that yields nothing may matter in ways that cannot be seen. */
function neededOf(setup: Step[], { log }: Run, sent: SentRequest[], tested: string | undefined): SentRequest[] {
  const all = extractSentRequests(log).flatMap((one): SentRequest[] => {
    const step = setup[Number(/^first-(\d+)$/.exec(one.id)?.[1]) - 1]
    return step ? [{ ...one, of: { step, round: 0, uses: [] } }] : []
  })
  const ids = new Set(sent.flatMap(({ of }) => of?.uses.map(({ id }) => id) ?? []))
  const names = new Set<string>()
  const needed: SentRequest[] = []
  for (const one of all.toReversed()) {
    const { step } = one.of!
    // A log-in needs the sign-up, although it takes no value from it.
    const isOpaque =
      (step.yields.length === 0 && step.mark === undefined) ||
      step.role === 'sign-in' ||
      needed.some(({ of }) => of!.step.role === 'sign-in')
    const isRepeated =
      step.endpoint === tested ||
      sent.some((other) => other.of?.step.endpoint === step.endpoint && getResponseStatus(other) === 500)
    if (!ids.has(one.id) && !isOpaque && !isRepeated && !step.yields.some(({ name }) => names.has(name))) continue
    needed.unshift(one)
    for (const name of namesIn(one)) names.add(name)
  }
  return needed
}

const namesIn = ({ of }: SentRequest): string[] =>
  [...JSON.stringify(of?.step.request ?? '').matchAll(PLACEHOLDER)]
    .map(([, name]) => name!)
    .filter((name) => name !== 'round')

function injection(fault: Injected): string[] {
  if (fault.kind === 'crash') {
    const process = quotePython(fault.process)
    return [`lab.crash(${process})`, ...(getInjectionDuration(fault) > 0 ? [`lab.restart(${process})`] : [])]
  }
  const { type, ...parameters } = fault.command.spec
  const { from, ...scope } = fault.command.scope
  const given = Object.entries({ ...parameters, from_: from, ...scope }).filter(([, value]) => value !== undefined)
  return [
    `lab.arm(${[quotePython(type), ...given.map(([key, value]) => `${key}=${JSON.stringify(value)}`)].join(', ')})`,
  ]
}

/** Lines of Python that send requests, and pass ids and tokens from one to the next. */
class Script {
  readonly lines: string[] = []
  readonly #all: SentRequest[]
  readonly #names: string[]

  constructor(all: SentRequest[]) {
    this.#all = all
    this.#names = [...new Set(all.flatMap(namesIn))]
  }

  sleep(time: Ns): void {
    if (time >= MS) this.lines.push(`lab.sleep(${Number((time / SECOND).toFixed(3))})`)
  }

  send(sent: SentRequest, wanted?: string, copies = 1): void {
    const later = this.#all.slice(this.#all.indexOf(sent) + 1).flatMap(namesIn)
    const yields = (sent.of?.step.yields ?? []).filter(({ name }) => later.includes(name))
    const call = this.#call(sent)
    if (copies > 1) {
      const burst = call.replace(
        /^lab\.(\w+)\((.*)\)$/s,
        (_, method: string, given: string) =>
          `lab.burst(${given}, method=${quotePython(method.toUpperCase())}, times=${copies})`,
      )
      return void this.lines.push(wanted ? `${wanted} = ${burst}` : burst)
    }
    const variable = wanted ?? (yields.some(({ from }) => from !== 'request') ? 'created' : undefined)
    this.lines.push(variable ? `${variable} = ${call}` : call)
    if (wanted === 'control')
      this.lines.push('assert 0 < control.status < 500, f"it fails even without a fault: {control.summary}"')
    if (wanted === 'write')
      this.lines.push('if not write.ok:', '    return  # Nothing was promised, so nothing can be lost.')
    // A request that a fault has hit yields nothing, and no later request of the trial has used it.
    if (sent.outcome?.kind !== 'http.response' || sent.outcome.status >= 400) return
    for (const one of yields)
      this.lines.push(`${this.#variable(one.name)} = ${valueOf(one, variable!, sent.of!.round)}`)
  }

  #variable(name: string): string {
    const word = (text: string) =>
      `the_${text
        .replace(/\W?\d+$/, '')
        .replaceAll(/\W+/g, '_')
        .toLowerCase()}`
    const same = this.#names.filter((other) => word(other) === word(name))
    return word(name) + (same.indexOf(name) > 0 ? `_${same.indexOf(name) + 1}` : '')
  }

  #call({ request, of }: SentRequest): string {
    if (!of) return formatLabCall(request)
    const fill = (text: string): string =>
      inRound(text, of.round).replaceAll(PLACEHOLDER, (_, name: string) => String(STAND_IN + this.#names.indexOf(name)))
    const { method, url, headers, body } = of.step.request
    const call = formatLabCall({
      method,
      url: fill(url),
      headers: headers.map(([name, value]) => [name, fill(value)]),
      body: fill(body),
    })
    const standIn = new RegExp(`${STAND_IN / 1000}\\d{3}`, 'g')
    const variable = (number: string): string => this.#variable(this.#names[Number(number) - STAND_IN] ?? '')
    return call.replaceAll(/"(?:[^"\\]|\\.)*"|\d+/g, (token) => {
      if (token.search(standIn) < 0) return token
      if (!token.startsWith('"')) return variable(token)
      return `f${token.replaceAll(/[{}]/g, '$&$&').replaceAll(standIn, (number) => `{${variable(number)}}`)}`
    })
  }
}

function valueOf(yielded: Yield, response: string, round: number): string {
  switch (yielded.from) {
    case 'request':
      return quotePython(inRound(yielded.text, round))
    case 'location':
      return `${response}.headers["location"].split("?")[0].rstrip("/").split("/")[-1]`
    case 'cookie':
      return `re.search(re.escape(${quotePython(yielded.cookie)}) + "=([^;]*)", ${response}.headers["set-cookie"])[1]`
    case 'json':
      return `${response}.json()${yielded.path.map((key) => `[${/^\d+$/.test(key) ? key : quotePython(key)}]`).join('')}`
  }
}
