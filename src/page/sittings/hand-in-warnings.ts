import { REPORT_LINES, type Report } from '../../contract/sitting.ts'
import { listShortLines, SENTENCE } from '../../course/sitting/score.ts'
import { countText } from '../../views/reducers/units.ts'
import type { SittingState } from './stores/state.ts'

/** [Z21] What handing in now would cost; '' if nothing is known. */
export function warningsOf({ plan, now, undeployed, record }: SittingState): string {
  const toCome = plan.tasks.filter(({ mailed }) => mailed > now).length
  return [
    toCome > 0 && `You would get no points for ${countText(toCome, 'task')} that you have not been sent yet.`,
    undeployed.length > 0 && `You have not deployed ${undeployed.join(', ')}, so those edits would not count.`,
    plan.rules.report && warnOfReport(record.report),
  ]
    .filter(Boolean)
    .join(' ')
}

function warnOfReport(report: Report): string {
  if (REPORT_LINES.some((line) => report[line].trim() === '')) return 'Your report is not complete.'
  const { length } = listShortLines(report)
  return length === 0
    ? ''
    : `Your report has ${countText(length, 'answer')} of fewer than ${SENTENCE} words, so it would not earn full marks.`
}
