import { describeBrokers } from './brokers.ts'
import { COURSE } from './course.ts'
import { describeFuzzing } from './fuzz.ts'
import { describeHttp } from './http.ts'
import { describeParser, type Effort } from './kit.ts'
import { LAB_FILES } from './lab-files.ts'
import { PACKAGES } from './packages.ts'
import { RUNS } from './runs.ts'
import { TYPED } from './typed.ts'
import { describeWritten } from './written.ts'

/** Tests all of the project's own parsers for text that others write. */
export function describeParsers(effort: Effort): void {
  for (const parser of [...LAB_FILES, ...TYPED, ...RUNS, ...COURSE, ...PACKAGES]) describeParser(parser, effort)
  describeWritten(effort)
  describeHttp(effort)
  describeBrokers(effort)
  describeFuzzing(effort)
}
