import type { LabEvent } from '../../contract/events.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { Finding } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import { ofKind as observed, readObservation, type Observation } from '../grade/cause/observations.ts'
import { extractTracebacks } from '../grade/cause/printed-tracebacks.ts'
import { Sources, type Line } from '../grade/cause/learner-sources.ts'
import { sliceTrialEvents, type TrialRunner, type Run } from './trial-runner.ts'
import type { RuleViolation, Clue } from './rule.ts'

export type Project = Pick<RunRequest, 'files' | 'lab'>
type Place = Pick<Finding, 'code' | 'exception'>

const MAX_OBSERVATIONS = 50_000
const MAX_EXCEPTION_LENGTH = 300
const CONNECTS = /\b((aio_pika|nats)\.connect|(Blocking|Select)Connection|(AIO)?KafkaConsumer|pubsub)\(/
const ROUTE = /^\s*@.*\b(post|put|patch|delete|get|route|api_view)\b/

/** [E40] The innermost line of the project's own in the first traceback that has one. */
export function locatePrinted(project: Project, log: readonly LabEvent[], events: readonly LabEvent[]): Place {
  const sources = new Sources(project, {})
  sources.meet(log)
  const places = extractTracebacks(events).map(({ event: { process }, frames, exception }) =>
    placeOf(frames.map((frame) => sources.at({ process, ...frame })).findLast(Boolean), exception),
  )
  return places.find(({ code }) => code) ?? places[0] ?? {}
}

const placeOf = (code: Line | undefined, exception?: string): Place => ({
  ...(code && { code: { ...code, text: code.text.trim() } }),
  ...(exception && {
    exception: exception.length > MAX_EXCEPTION_LENGTH ? `${exception.slice(0, MAX_EXCEPTION_LENGTH - 1)}…` : exception,
  }),
})

/** [E40] Finds the line behind a violation. If the log does not name it, the trial is run again under observation. */
export async function locate(
  project: Project,
  { clue, event }: RuleViolation,
  run: Run,
  runner: TrialRunner,
): Promise<Place> {
  const sources = new Sources(project, {})
  sources.meet(run.log)
  if (clue.line === 'event') return placeOf(sources.at(event))
  const defined = clue.task === undefined ? undefined : definitionOf(clue.task, sources)
  if (defined) return placeOf(defined)
  if (clue.line === 'connect') {
    const folder = project.lab.services.find(({ name }) => name === clue.service)?.context ?? ''
    const lines = sources
      .written((text) => CONNECTS.test(text))
      .filter(({ file }) => file.endsWith('.py') && file.startsWith(folder))
    return placeOf(lines.length === 1 ? lines[0] : undefined)
  }
  const isOfService = ({ process }: { process: string }) => !clue.service || run.serviceOf(process) === clue.service
  const during = (one: Run) => (clue.request === undefined ? one.events : sliceTrialEvents(one, clue.request))
  const printed = clue.line === 'traceback' ? locatePrinted(project, run.log, during(run).filter(isOfService)) : {}
  if (printed.code) return printed

  const all: Observation[] = []
  const { trial } = run
  // What is asked for happens early, and observing is slow.
  const faults =
    clue.line === 'task'
      ? []
      : trial.faults.map((fault) => {
          if (fault.kind === 'crash' || fault.command.scope.duration! <= 30_000) return fault
          return { ...fault, command: { ...fault.command, scope: { ...fault.command.scope, duration: 30_000 } } }
        })
  const requests = trial.requests.slice(0, (clue.request ?? Infinity) + 1)
  const again = await runner.observe(
    { faults: faults.filter(({ kind }) => kind !== 'crash'), requests, rest: 2 * SECOND },
    (one) => {
      const observation = all.length < MAX_OBSERVATIONS && isOfService(one) ? readObservation(one) : null
      if (observation) all.push(observation)
    },
  )
  const first = clue.request === undefined ? again.events.find(({ kind }) => kind === 'fault.arm') : during(again)[0]
  const place = pick(
    clue,
    all.filter(({ seq }) => seq > (first?.seq ?? 0)),
    sources,
  )
  return { ...place, ...printed }
}

/** A task runs in a child of its worker, so it is found by its name. */
function definitionOf(task: string, sources: Sources): Line | undefined {
  const [name, module] = task.split('.').reverse()
  const all = sources.written((text) => text.replace(/^\s*(async )?/, '').startsWith(`def ${name}(`))
  return all.find(({ file }) => `/${file}`.endsWith(`/${module}.py`)) ?? (all.length === 1 ? all[0] : undefined)
}

function pick({ line }: Clue, seen: Observation[], sources: Sources): Place {
  const lines = observed(seen, 'line').filter(({ isImport }) => !isImport)
  const raised = observed(seen, 'raise')
  const at = (one: Parameters<Sources['at']>[0] | undefined) => one && sources.at(one)
  const words = (one: (typeof raised)[number] | undefined) => one && [one.type, one.message].filter(Boolean).join(': ')
  const head = (one: (typeof lines)[number] | undefined) => {
    const first = one && at({ ...one, line: one.first })
    return first && (sources.head(first).find(({ text }) => /\bdef /.test(text)) ?? first)
  }
  const handled = lines.filter((one) => ROUTE.test(at({ ...one, line: one.first })?.text ?? ''))
  switch (line) {
    case 'task':
      return placeOf(
        head(
          lines.find((one) => /^\s*@.*(task|job|subscriber)/.test(at({ ...one, line: one.first })?.text ?? '')) ??
            lines[0],
        ),
      )
    case 'handler':
      return placeOf(head(handled.at(-1) ?? lines.at(-1)))
    case 'call':
      return placeOf(at(observed(seen, 'call').at(-1) ?? lines.at(-1)))
    case 'reply': {
      const last = raised.find(({ number }) => number === raised.at(-1)!.number)
      const isReply =
        last !== undefined &&
        (last.context !== 0 ||
          /HTTP(Exception|Error$)|^(NotFound|BadRequest|Http404|Unauthorized|Forbidden)/.test(last.type))
      const cause = raised.find(({ number }) => !isReply || number !== last.number)
      return placeOf(at(isReply ? last : (handled.at(-1) ?? lines.at(-1))), words(cause))
    }
    default:
      return placeOf(at(raised[0]) ?? head(handled.at(-1)), words(raised[0]))
  }
}
