import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'

interface Setting {
  variable: string
  /** The option that does the same: a letter, or the name after -X. */
  option?: string
  /** The values that ask for something that a lab does not do. By default, all but the empty one. */
  values?: RegExp
  instead: string
}

const SET = /^(?!0$)./
const PRINTS_NOTHING = 'the interpreter prints no such report'

/**
 * [P39] What CPython reads at its start, and a lab's Python cannot follow. The rest works
 * (python/faultline/program/interpreter_settings.py) or cannot matter, and a test lists which.
 */
export const UNREAD_AT_START: readonly Setting[] = [
  { variable: 'PYTHONUNBUFFERED', values: /^0?$/, instead: 'output is never buffered' },
  { variable: 'PYTHONBREAKPOINT', values: SET, instead: "`breakpoint()` stops only in the page's debugger" },
  { variable: 'PYTHONHOME', instead: 'the standard library is always that of the sandbox' },
  { variable: 'PYTHONPLATLIBDIR', instead: 'the standard library is always that of the sandbox' },
  { variable: 'PYTHONINSPECT', option: 'i', values: SET, instead: 'no interactive session follows a program' },
  { variable: 'PYTHONVERBOSE', option: 'v', values: SET, instead: PRINTS_NOTHING },
  { variable: 'PYTHONPROFILEIMPORTTIME', option: 'importtime', values: SET, instead: PRINTS_NOTHING },
  { variable: 'PYTHONMALLOCSTATS', instead: PRINTS_NOTHING },
  { variable: 'PYTHONWARNDEFAULTENCODING', option: 'warn_default_encoding', instead: 'there is no EncodingWarning' },
  { variable: 'PYTHONNODEBUGRANGES', option: 'no_debug_ranges', instead: 'tracebacks always mark columns' },
  {
    variable: 'PYTHON_CONTEXT_AWARE_WARNINGS',
    option: 'context_aware_warnings',
    values: SET,
    instead: 'all threads and tasks share the filters of warnings',
  },
  { variable: '', option: 'b', instead: 'there is no BytesWarning' },
  { variable: '', option: 'S', instead: 'the installed packages are always found' },
]

/** The settings of a service's interpreter that have no effect. */
export function interpreterFindings(service: LabService, files: Files): Finding[] {
  const programs = service.programs ?? [{ argv: service.command, environment: service.environment }]
  const options = programs.flatMap(({ argv }) => listOptions(argv))
  const finding = (what: string, instead: string, written: RegExp): Finding => ({
    kind: 'difference',
    ...findLine(files, written),
    message: `\`${what}\` has no effect in a lab: ${instead}.`,
    wayOut: '',
  })
  return UNREAD_AT_START.flatMap(({ variable, option, values = /./, instead }) => {
    if (programs.some(({ environment: one }) => Object.hasOwn(one, variable) && values.test(one[variable]!)))
      return finding(variable, instead, new RegExp(`\\b${variable}\\b`))
    if (option === undefined || !options.includes(option)) return []
    return option.length === 1
      ? finding(`python -${option}`, instead, new RegExp(`[\\s"']-[a-zA-Z]*${option}[a-zA-Z]*["',\\s]`))
      : finding(`python -X ${option}`, instead, new RegExp(option))
  })
}

/** The letters of the options that come before a program, and the names after -X. */
function listOptions([program = '', ...args]: readonly string[]): string[] {
  if (!/(^|\/)python[\d.]*$/.test(program)) return []
  const options: string[] = []
  for (;;) {
    const [, letters, withValue, value] = /^-(?=.)([bBdEiIOPqRsSuvx]*)(?:([WX])(.*))?$/.exec(args.shift() ?? '') ?? []
    if (letters === undefined) return options
    const given = withValue && (value || args.shift())
    options.push(...letters, ...(withValue === 'X' && given ? given.split('=', 1) : []))
  }
}

const CONFIGURATION = /(\.ya?ml|\.sh|\.env(\.\w+)?|[dD]ockerfile[\w.-]*)$/

/** A lab does not keep where a variable or a command comes from, so this is the first line that has it. */
function findLine(files: Files, pattern: RegExp): Pick<Finding, 'file' | 'line'> {
  // A Compose file or a manifest overrides a Dockerfile.
  const paths = Object.keys(files).filter((path) => CONFIGURATION.test(path))
  for (const file of paths.toSorted((a, b) => Number(/ockerfile/.test(a)) - Number(/ockerfile/.test(b)))) {
    const text = files[file]
    const at = typeof text === 'string' ? text.split('\n').findIndex((line) => pattern.test(line.split('#')[0]!)) : -1
    if (at >= 0) return { file, line: at + 1 }
  }
  return {}
}

/** A zone that the image's build chooses, by linking /etc/localtime, is lost with the `RUN` line that does it. */
export function timeZoneFindings({ environment, context }: LabService, files: Files): Finding[] {
  if (environment['TZ']) return []
  const own = Object.entries(files).filter(([path]) => /ockerfile/.test(path) && path.startsWith(context))
  const place = findLine(Object.fromEntries(own), /zoneinfo\/(?!(Etc\/)?UTC\b)\S+\s+\/etc\/localtime/)
  const message = 'This line does not run in a lab, so local time is UTC.'
  return place.file === undefined ? [] : [{ kind: 'difference', ...place, message, wayOut: 'Set `TZ` to the zone.' }]
}
