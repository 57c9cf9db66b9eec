import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/** The parts of the runners' reports that are used here. */
export interface Report {
  /** Vitest's report */
  testResults?: {
    name: string
    startTime?: number
    endTime?: number
    status?: string
    message?: string
    assertionResults?: { status: string; fullName: string; failureMessages?: string[] | null }[]
  }[]
  /** Playwright's report */
  suites?: PlaywrightSuite[]
  errors?: { message?: string }[]
}

interface PlaywrightSuite {
  file: string
  specs?: PlaywrightSpec[]
  suites?: PlaywrightSuite[]
}
interface PlaywrightSpec {
  title?: string
  ok?: boolean
  tests: {
    status?: string
    annotations?: { description?: string }[]
    results: { duration?: number; errors?: { message?: string }[] }[]
  }[]
}

/** Returns the tests of a file, including those in groups. */
export const specsIn = ({ specs = [], suites = [] }: PlaywrightSuite): PlaywrightSpec[] => [
  ...specs,
  ...suites.flatMap(specsIn),
]
export const resultsOf = ({ tests }: PlaywrightSpec): PlaywrightSpec['tests'][number]['results'] =>
  tests.flatMap(({ results }) => results)

/** Returns the path of a test file, relative to the project's root. */
export const nodeFile = ({ name }: { name: string }): string => path.relative(ROOT, name).replaceAll('\\', '/')
export const browserFile = ({ file }: PlaywrightSuite): string => `tests/browser/${file}`
