import type { Deviation, ExperimentVerdict } from '../../contract/chaos-experiment.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseIsoTime, type HypothesisState, type Journal, type Run } from './journal.ts'

/** Summarises the journal in words. */
export function summarizeJournal(journal: Journal, epochMs: number): ExperimentVerdict {
  const { before, after, during } = journal.steady_states
  const isFalseStart = before?.steady_state_met === false
  const deviations = (
    [['before', before], ...during.map((state) => ['during', state] as const), ['after', after]] as const
  ).flatMap(([when, state]) => deviationOf(state, when, epochMs))
  const decisive = deviations.find(({ when }) => when === (isFalseStart ? 'before' : 'after'))
  return {
    held: !isFalseStart && after?.steady_state_met === true,
    deviated: !isFalseStart && journal.deviated,
    text: textOf(journal),
    reason: decisive ? `${decisive.probe} ${decisive.saw}` : '',
    deviations,
  }
}

function textOf({ steady_states: { before, after }, deviated }: Journal): string {
  if (before?.steady_state_met === false) return 'The steady state did not hold at the start, so the method was not run'
  if (deviated) return 'The steady state did not hold after the method'
  if (before === null && after === null) return 'The method ran, but no steady state was checked'
  return `The steady state held ${before === null ? 'after' : after === null ? 'before' : 'before and after'} the method`
}

function deviationOf(state: HypothesisState | null, when: Deviation['when'], epochMs: number): Deviation[] {
  const last = state?.probes.at(-1)
  if (!state || state.steady_state_met !== false || !last) return []
  return [
    { probe: String(last.activity['name']), when, saw: sawOf(last), at: parseIsoTime(epochMs, last.end ?? last.start) },
  ]
}

function sawOf({ status, output, exception, activity }: Run): string {
  if (status === 'failed') {
    const reason =
      exception
        ?.at(-1)
        ?.trim()
        .replace(/^[\w.]+: /, '') ?? 'the probe returned no result'
    const noResponse = /^failed to connect to \S+: (.*)$/.exec(reason)?.[1]
    return noResponse === undefined ? `failed: ${reason}` : `got no response: ${noResponse}`
  }
  const code = isRecord(output) ? output['status'] : undefined
  const tolerance = activity['tolerance']
  // If the tolerance is not about the status, the body says more.
  const found =
    code === undefined || isRecord(tolerance)
      ? short(isRecord(output) && 'body' in output ? output['body'] : output)
      : String(code)
  return `returned ${found}, expected ${short(tolerance)}`
}

function short(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing'
  return text.length <= 200 ? text : `${text.slice(0, 200)}...`
}
