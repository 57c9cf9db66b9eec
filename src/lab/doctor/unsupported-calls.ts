import type { Finding } from '../../contract/doctor.ts'
import type { SourceLine } from './sources.ts'

/** What the sandbox refuses when a program gets there (python/faultline/emulation/unsupported.py). */
const REFUSED: readonly [pattern: RegExp, reason: string, wayOut: string][] = [
  [
    /\b(subprocess\.(run|call|check_call|check_output|Popen)|os\.(system|popen|fork)|create_subprocess_(exec|shell))(?=\()/,
    'a service cannot start other processes',
    'Call the code as a function, or run the program as a separate service.',
  ],
  [
    /\b(multiprocessing\.(Process|Pool|Manager)|ProcessPoolExecutor)(?=\()/,
    'a service cannot start other processes',
    'Use threads, such as a ThreadPoolExecutor, or several replicas.',
  ],
  [
    /\b(SOCK_DGRAM|SOCK_RAW|AF_UNIX|create_datagram_endpoint|start_unix_server|open_unix_connection)\b/,
    "a lab's network supports only TCP",
    'Use TCP.',
  ],
]

/** Whether a call is ever reached cannot be told from its line, so these are differences, not blockers. */
export const unsupportedCalls = (lines: readonly SourceLine[]): Finding[] =>
  REFUSED.flatMap(([pattern, reason, wayOut]) =>
    lines.flatMap(({ file, line, text }): Finding[] => {
      const [name] = pattern.exec(text) ?? []
      return name === undefined
        ? []
        : [{ kind: 'difference', file, line, message: `\`${name}\` raises an error when it runs: ${reason}.`, wayOut }]
    }),
  )
