import type { WriteStream } from 'node:fs'
import type { Lab } from '../../contract/lab.ts'
import type { RunListener, RunSummary } from '../../contract/runtime.ts'
import type { Bill } from '../../views/cost/index.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { readProject } from '../../node/read-folder.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { UnfinishedWork } from '../output/unfinished-work.ts'
import { bad, dim, printLine, printJson, seconds, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { readCommands, readSchedule, withRecordedSetUp } from '../input/run-inputs.ts'
import { closeLog, openLog, printEvent, writeLog } from '../output/run-output.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { billText, FunctionCostTracker } from '../output/function-costs.ts'
import { StartProgressReporter } from '../output/start-progress.ts'

export interface RunCommand {
  seed: number
  /** Virtual ns. */
  for: number
  json?: boolean
  log?: string
  before?: string[]
  request?: string[]
  fault?: string[]
  kubectl?: string[]
  schedule?: string
  cluster?: boolean
}

/** `faultline run DIR`: runs a lab without a page, as fast as possible. */
export async function runCommand(dir: string, given: RunCommand): Promise<number> {
  const options = await withRecordedSetUp(given)
  const { files, lab } = await readProject(dir, {
    own: options.log === undefined ? [] : [options.log],
    before: options.before ?? [],
    cluster: options.cluster,
  })
  const schedule = options.schedule === undefined ? null : await readSchedule(options.schedule, lab)
  const until = schedule?.until ?? options.for
  const commands = [...(schedule?.commands ?? []), ...(await readCommands(options, until, lab))]
  const log = options.log === undefined ? null : await openLog(options.log)
  const request = runRequest(files, lab, schedule?.seed ?? options.seed)
  request.commands = commands
  request.epoch = schedule?.epoch ?? request.epoch
  if (schedule) request.machinesDiffer = schedule.machinesDiffer
  request.limits = { ...request.limits, virtualTime: until }
  if (schedule?.stoppedAfter !== undefined) request.limits.stoppedAfter = schedule.stoppedAfter
  const runtime = createProcessRuntime()
  let stop = (): Promise<unknown> | void => runtime.dispose()
  let interrupted = false
  const release = onInterrupt(async () => {
    interrupted = true
    await stop()
    await finished
  })
  const loose = new UnfinishedWork(lab)
  const spending = new FunctionCostTracker(lab)
  const { listener, ended } = listen(lab, options.json ?? false, log, loose, spending)
  const finished = ended.then(async (summary) => {
    if (log) await closeLog(log)
    if (!options.json) for (const line of loose.lines()) printLine(dim(escapeControlChars(line)))
    tell(summary, options, spending.bill(summary.virtualNs))
    return summary
  })
  try {
    const run = await runtime.start(request, listener)
    stop = () => run.stop()
    run.pace({ mode: 'finish' })
    const summary = await finished
    const expected = schedule?.stoppedAfter === undefined ? 'virtual-time' : 'stopped'
    return !interrupted && summary.reason === expected ? OK : FAILED
  } finally {
    if (!interrupted) release()
    runtime.dispose()
  }
}

function listen(
  lab: Lab,
  quiet: boolean,
  log: WriteStream | null,
  loose: UnfinishedWork,
  spending: FunctionCostTracker,
): { listener: RunListener; ended: Promise<RunSummary> } {
  const starts = new StartProgressReporter(quiet)
  let finish: (summary: RunSummary) => void
  const ended = new Promise<RunSummary>((resolve) => {
    finish = resolve
  })
  const listener: RunListener = {
    starting: starts.take,
    events(events) {
      if (log) writeLog(log, events)
      spending.take(events)
      if (quiet) return
      starts.clear()
      for (const event of events) {
        loose.take(event)
        printEvent(event, lab)
      }
    },
    clock: () => {},
    ended: (summary) => finish(summary),
  }
  return { listener, ended }
}

function tell(
  { hash, events, virtualNs, wallMs, reason, detail }: RunSummary,
  { json }: RunCommand,
  bill: Bill | null,
): void {
  if (json) {
    const cost = bill && {
      month_usd: bill.month,
      free_usd: bill.free,
      causes: bill.causes,
      containers_usd: bill.containers.month,
    }
    printJson({ hash, events, virtual_s: virtualNs / 1e9, wall_ms: Math.round(wallMs), ...(cost && { cost }) })
    return
  }
  if (bill) printLine(billText(bill))
  const how =
    reason === 'virtual-time' || reason === 'stopped'
      ? ''
      : `\n${bad(`The run ended early (${reason}): ${escapeControlChars(detail)}`)}`
  printLine(
    `${strong(`${virtualNs / 1e9} virtual s`)} in ${seconds(wallMs)}, ${events} events, hash of the event log ${hash}${how}`,
  )
}
