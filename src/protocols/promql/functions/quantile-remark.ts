import type { SourceRange } from '../errors.ts'
import { formatDecimal } from '../literals.ts'
import type { Invocation } from './function.ts'

export function remarkOnQuantile(part: number, place: SourceRange, remark: Invocation['remark']): void {
  if (!(part >= 0 && part <= 1))
    remark('warning', `quantile value should be between 0 and 1, got ${formatDecimal(part)}`, place)
}
