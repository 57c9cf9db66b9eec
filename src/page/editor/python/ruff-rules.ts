/** The exports of Ruff's WebAssembly package that are used here. */
export interface Ruff {
  default(options: { module_or_path: string | Uint8Array }): Promise<unknown>
  Workspace: new (
    options: unknown,
    encoding: number,
  ) => { check(text: string): RuffFault[]; format(text: string): string }
}

export interface RuffFault {
  code: string | null
  message: string
  /** Rows and columns from 1. */
  start_location: { row: number; column: number }
  end_location: { row: number; column: number }
}

/**
 * Rules for code that is wrong whatever the program is for, and that Pyright does not report: wrong formats (F5),
 * comparisons with a constant result (F6), mutable defaults shared by all calls, comparisons without an effect,
 * functions in loops that see only the last value, tasks that may be garbage-collected.
 */
const RULES = ['F5', 'F6', 'B006', 'B015', 'B023', 'RUF006']
const UTF16 = 1
/** The maximum line length, which fits into the editor. The lessons' files keep to it. */
const COLUMNS = 80

/** Returns Ruff with these rules. Its files must be loaded already. */
export function configureRuff({ Workspace }: Ruff) {
  const ruff = new Workspace({ 'target-version': 'py314', lint: { select: RULES, ignore: ['F541'] } }, UTF16)
  // For Python 3.14, Ruff would remove the parentheses of `except (A, B)`, which every tutorial has.
  const layout = new Workspace({ 'target-version': 'py313', 'line-length': COLUMNS }, UTF16)
  return {
    // Ruff reports syntax errors whatever its rules are, but Pyright already marks them.
    faultsIn: (text: string): RuffFault[] =>
      ruff.check(text).filter(({ code }) => RULES.some((rule) => code?.startsWith(rule))),
    formatted: (text: string): string => layout.format(text),
  }
}
