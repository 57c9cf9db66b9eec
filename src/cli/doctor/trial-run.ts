import type { TimedCommand } from '../../contract/commands.ts'
import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import { hasProgram, serverOf, type Lab, type LabService } from '../../contract/lab.ts'
import type { RunSummary } from '../../contract/runtime.ts'
import { routesOf } from '../../lab/doctor/cluster.ts'
import { sentence } from '../../lab/doctor/examine.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { Starts } from '../output/start-progress.ts'
import { Symptoms } from './symptoms.ts'

/** Many frameworks import the application's code only for its first request. */
function probes(files: Files, lab: Lab, t: Ns): TimedCommand[] {
  const inCluster = routesOf(files, lab)
  const addressOf = ({ name, ports: [port], workload }: LabService): string | undefined =>
    workload ? inCluster.get(name)?.address : port === undefined ? undefined : `${name}:${port}`
  return lab.services
    .filter((service) => hasProgram(service) && serverOf(service) === undefined && addressOf(service) !== undefined)
    .map((service) => ({
      t,
      step: 0,
      command: {
        type: 'http',
        request: { id: service.name, method: 'GET', url: `http://${addressOf(service)}/`, headers: [], body: '' },
      },
    }))
}

export interface Trial {
  findings: Finding[]
  /** The services that were running at the end, or had finished without an error. */
  working: string[]
}

/** Starts a lab, and returns what went wrong within `duration`. `refused`: the services that it has to do without. */
export async function trial(
  files: Files,
  lab: Lab,
  { duration, refused, isQuiet }: { duration: Ns; refused: readonly string[]; isQuiet: boolean },
): Promise<Trial> {
  const request = runRequest(files, { ...lab, notes: [] }, 1)
  request.commands = probes(files, lab, Math.max(duration - 2 * SECOND, Math.floor(duration / 2)))
  request.limits = { ...request.limits, virtualTime: duration }
  const symptoms = new Symptoms(lab, files, refused)
  const starts = new Starts(isQuiet)
  const runtime = createProcessRuntime()
  const release = onInterrupt(() => runtime.dispose())
  try {
    const { reason, detail } = await new Promise<RunSummary>((ended, reject) => {
      const listener = { starting: starts.take, events: symptoms.take, clock: () => {}, ended }
      runtime.start(request, listener).then((run) => run.pace({ mode: 'finish' }), reject)
    })
    if (reason === 'virtual-time') return symptoms.result()
    const message = sentence(`The trial run ended early (${reason}): ${detail}`)
    const wayOut = '`faultline run` shows what happened until then.'
    return { findings: [...symptoms.result().findings, { kind: 'blocker', message, wayOut }], working: [] }
  } finally {
    starts.clear()
    release()
    runtime.dispose()
  }
}
