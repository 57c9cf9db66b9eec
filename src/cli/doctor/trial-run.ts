import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import type { RunSummary } from '../../contract/runtime.ts'
import { endSentence } from '../../lab/doctor/examine.ts'
import { SECOND } from '../../lib/time.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { StartProgressReporter } from '../output/start-progress.ts'
import { buildProbes } from './probes.ts'
import { Symptoms, type Trial, type TrialSetting } from './symptoms.ts'

/** Starts a lab, and returns what went wrong within `duration`. */
export async function runDoctorTrial(
  files: Files,
  lab: Lab,
  { isQuiet, ...setting }: TrialSetting & { isQuiet: boolean },
): Promise<Trial> {
  const { duration } = setting
  const request = runRequest(files, { ...lab, notes: [] }, 1)
  const probes = buildProbes(files, lab)
  const t = Math.max(duration - 2 * SECOND, Math.floor(duration / 2))
  request.commands = probes.map(({ id, url }) => ({
    t,
    step: 0,
    command: { type: 'http', request: { id, method: 'GET', url, headers: [], body: '' } },
  }))
  request.limits = { ...request.limits, virtualTime: duration }
  const symptoms = new Symptoms(lab, files, { ...setting, probes })
  const starts = new StartProgressReporter(isQuiet)
  const runtime = createProcessRuntime()
  const release = onInterrupt(() => runtime.dispose())
  try {
    const { reason, detail } = await new Promise<RunSummary>((ended, reject) => {
      const listener = { starting: starts.take, events: symptoms.take, clock: () => {}, ended }
      runtime.start(request, listener).then((run) => run.pace({ mode: 'finish' }), reject)
    })
    if (reason === 'virtual-time') return symptoms.result()
    const message = endSentence(`The trial run ended early (${reason}): ${detail}`)
    const wayOut = '`faultline run DIR` shows what happened up to that point.'
    return {
      findings: [...symptoms.result().findings, { kind: 'blocker', message, wayOut }],
      working: [],
      exceptions: [],
      responses: [],
    }
  } finally {
    starts.clear()
    release()
    runtime.dispose()
  }
}
