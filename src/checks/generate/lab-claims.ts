import { escapeForFString as inMessage, quotePython as quote } from '../../lib/python-codegen.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { escapePattern, formatAssert } from './python.ts'

/** Something that services do, and that a check can count. A `pattern` is a regular expression. */
export type Work =
  /** `what`: such as INSERT INTO orders. */
  | { kind: 'statement'; database: string; what: string }
  | { kind: 'message'; broker: string; channel: string }
  | { kind: 'result'; broker: string; pattern: string }
  | { kind: 'call'; from: string; to: string; method: string }
  | { kind: 'output'; service: string; pattern: string }

/** What a check demands of the lab's services, since its step `start`. */
export type LabClaim =
  /** `meaning` begins the message: "the message was lost". */
  | { kind: 'done'; work: Work; bound: 'least' | 'most'; count: number; meaning: string }
  /** The calls to `path` create at most so many things at `origin`, however often they are attempted. */
  | { kind: 'creates'; from: string; to: string; method: string; origin: string; path: string; count: number }
  /** Of the calls that are made after this time. */
  | { kind: 'gives-up'; from: string; to: string; after: Ns }
  | { kind: 'consumes'; service: string; channel: string; after: Ns; within: Ns }
  | { kind: 'never-blocks'; service: string; longest: Ns }
  | { kind: 'never-raises'; service: string; exception: string }
  | { kind: 'runs'; service: string }

const since = (after: Ns): string => `since=started${after > 0 ? ` + ${Number((after / SECOND).toFixed(3))}` : ''}`

export function writeLabClaim(claim: LabClaim): string[] {
  switch (claim.kind) {
    case 'done': {
      const { lines, name } = listWork(claim.work)
      const message = `${inMessage(`${claim.meaning}: the number of ${name}`)} is {len(done)}, expected ${claim.count}`
      return [...lines, ...formatAssert(`len(done) ${claim.bound === 'least' ? '>=' : '<='} ${claim.count}`, message)]
    }
    case 'creates': {
      const { from, to, method, origin, path, count } = claim
      const segments = path.split('?')[0]!.split('/')
      const pattern = segments.map((one) => (/\d/.test(one) ? '[^/]+' : escapePattern(one))).join('/')
      return [
        `calls = lab.events("http.request", from_=${quote(from)}, to=${quote(to)}, since=started)`,
        `calls = [one for one in calls if one.method == ${quote(method)} and re.fullmatch(${quote(pattern)}, one.path.split("?")[0])]`,
        `ids = ids_created_by(lab, ${quote(origin)}, calls)`,
        ...formatAssert(
          `len(ids) <= ${count}`,
          `${inMessage(from)} sent ${method} {calls[0].path} {len(calls)} times, and ${inMessage(to)} creates {len(ids)} records for these attempts, expected ${count}`,
        ),
      ]
    }
    case 'gives-up':
      return formatAssert(
        `not is_still_waiting(lab, ${quote(claim.from)}, ${quote(claim.to)}, ${since(claim.after)})`,
        inMessage(`${claim.from} never gave up its call to ${claim.to}, expected a timeout`),
      )
    case 'consumes':
      return [
        `lab.sleep(${claim.within / SECOND})`,
        `deliveries = lab.events("bus.deliver", to=${quote(claim.service)}, ${since(claim.after)})`,
        ...formatAssert(
          `any(one.channel == ${quote(claim.channel)} for one in deliveries)`,
          inMessage(`${claim.service} has received no message since the outage, expected it to reconnect`),
        ),
      ]
    case 'never-blocks':
      return [
        `blocks = lab.events("process.blocked", process=${quote(claim.service)}, since=started)`,
        'longest = max((block.t - block.since / 1e9 for block in blocks), default=0)',
        ...formatAssert(
          `longest < ${claim.longest / SECOND}`,
          `${inMessage(claim.service)} blocked its event loop for {longest:.2f} s, and could serve no other request`,
        ),
      ]
    case 'never-raises':
      return formatAssert(
        `${quote(`\n${claim.exception}`)} not in lab.logs(${quote(claim.service)})`,
        inMessage(`${claim.service} raised ${claim.exception}`),
      )
    case 'runs':
      return formatAssert(
        `lab.running(${quote(claim.service)})`,
        `${inMessage(claim.service)} has exited, and its log ends with: {lab.logs(${quote(claim.service)})[-300:]}`,
      )
  }
}

/** The lines that put the work into the list `done`, and its name in a message. */
function listWork(work: Work): { lines: string[]; name: string } {
  const filter = (all: string, condition: string): string[] => [
    `done = ${all}`,
    `done = [one for one in done if ${condition}]`,
  ]
  switch (work.kind) {
    case 'statement': {
      const pattern = `${escapePattern(work.what.toLowerCase())}\\b`
      // The log does not say whether an upsert has added a row, and a false pass would be worse than a false failure.
      const upsert = work.what.startsWith('INSERT') ? ' (ON CONFLICT DO UPDATE counts, DO NOTHING does not)' : ''
      return {
        lines: filter(`committed(lab, ${quote(work.database)}, since=started)`, `re.search(${quote(pattern)}, one)`),
        name: `committed ${work.what} statements${upsert}`,
      }
    }
    case 'message':
      return {
        lines: [`done = lab.messages(${quote(work.broker)}, ${quote(work.channel)}, since=started)`],
        name: `messages on ${work.channel || work.broker}`,
      }
    case 'result':
      return {
        lines: filter(
          `lab.messages(${quote(work.broker)}, since=started)`,
          `re.search(${quote(work.pattern)}, one.body.text)`,
        ),
        name: `successful results in ${work.broker}`,
      }
    case 'call':
      return {
        lines: filter(
          `lab.events("http.request", from_=${quote(work.from)}, to=${quote(work.to)}, since=started)`,
          `one.method == ${quote(work.method)}`,
        ),
        name: `${work.method} calls from ${work.from} to ${work.to}`,
      }
    case 'output':
      return {
        lines: filter(
          `lab.events(process=${quote(work.service)}, since=started)`,
          `one.kind in ("stdout", "stderr") and re.search(${quote(work.pattern)}, one.text)`,
        ),
        name: `lines like '${work.pattern}' in the log of ${work.service}`,
      }
  }
}
