import { processorShare, type FunctionSettings } from '../../contract/functions.ts'
import { asText, note, reportField, type Field } from '../yaml/fields.ts'

/** Returns a key of `x-function`. */
type Get = (name: string) => Field | undefined

/** Reports the settings with which Google refuses to deploy. Source: https://cloud.google.com/functions/quotas */
export function checkGoogleLimits({ plan, timeoutMs, perEnvironment = 1 }: FunctionSettings, get: Get): void {
  const longest = plan === 'gen1' ? 540 : 3600
  if (timeoutMs > 1000 * longest)
    reportField(
      get('timeout')!,
      `Google allows this function a timeout of ${longest} s at most`,
      `Write timeout: ${longest}s`,
    )
  if (plan === 'gen1' && perEnvironment > 1)
    reportField(
      get('concurrency')!,
      'a first-generation instance handles one request at a time',
      'Remove `concurrency`, or write plan: gen2',
    )
}

/**
 * The processors of an instance; undefined if they follow from its memory. Several requests at a time need a whole one.
 * Source: https://cloud.google.com/functions/docs/configuring/concurrency
 */
export function readVcpus(settings: FunctionSettings, get: Get, isCloudRun: boolean): number | undefined {
  const { cloud, plan, perEnvironment = 1 } = settings
  const field = get('cpu')
  if (cloud !== 'google' || plan === 'gen1') {
    if (field)
      reportField(field, 'on this plan, the memory size determines the CPU', 'Remove `cpu`, and set `mem_limit`.')
    return undefined
  }
  if (field) {
    const vcpus = Number(asText(field, '1') ?? 1)
    if (!((vcpus >= 0.08 && vcpus <= 1) || [2, 4, 6, 8].includes(vcpus)))
      reportField(field, '`cpu` must be between 0.08 and 1, or 2, 4, 6 or 8', 'For example: cpu: 1')
    else if (vcpus < 1 && perEnvironment > 1)
      reportField(field, 'Google refuses a `concurrency` above 1 with less than one vCPU', 'Write cpu: 1')
    return vcpus
  }
  if (processorShare(settings) >= 1 || (!isCloudRun && perEnvironment === 1)) return undefined
  if (!isCloudRun)
    note(
      get('concurrency')!,
      'Google refuses a `concurrency` above 1 with less than one vCPU, so the lab gives this function a whole one, and bills it. Add `cpu: 1`, and deploy with --cpu 1',
    )
  return 1
}
