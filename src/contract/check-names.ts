import type { LessonStep } from './lesson-steps.ts'

/** A test function in a file of checks. `node`: pytest's id without the file, such as TestOrders::test_create. */
export interface DefinedCheck {
  name: string
  node: string
  line: number
}

const FUNCTION = /^([ \t]*)(?:async\s+)?def\s+(test_\p{ID_Continue}+)/u
const CLASS = /^class\s+(\p{ID_Continue}+)/u
/** In any other folder, a method is a test that a check runs inside the lab. */
const MAY_HAVE_CLASSES = /^checks\/(withheld\/)?[^/]+$/

/** Finds the checks in a file without running it, in order. */
export function listDefinedChecks(file: string, text: string): DefinedCheck[] {
  let owner = ''
  const withoutLongStrings = text.replace(/("""|''')[^]*?\1/g, (string) => string.replace(/[^\n]+/g, ''))
  return withoutLongStrings.split('\n').flatMap((code, i) => {
    if (/^(class|def|async)\s/.test(code)) owner = CLASS.exec(code)?.[1] ?? ''
    const [, indent, name] = FUNCTION.exec(code) ?? []
    if (name === undefined) return []
    if (indent === '') return { name, node: name, line: i + 1 }
    return owner.startsWith('Test') && MAY_HAVE_CLASSES.test(file)
      ? { name, node: `${owner}::${name}`, line: i + 1 }
      : []
  })
}

/** The names of the test functions in checks/, in order. */
export const namesOfChecks = (checks: Readonly<Record<string, string>>): string[] =>
  Object.entries(checks).flatMap(([file, text]) => listDefinedChecks(file, text).map(({ name }) => name))

/** The name of the test function in a check's id, such as checks/test_a.py::test_b[::1]. */
export const nameOfCheck = (id: string): string => id.replace(/\[.*$/s, '').split('::').at(-1)!

/** The checks that a step names. */
export const listStepChecks = ({ when }: LessonStep): string[] =>
  when.flatMap((condition) => (condition.on === 'check' && condition.name !== null ? condition.name : []))
