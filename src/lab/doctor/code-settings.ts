import type { Finding } from '../../contract/doctor.ts'
import type { SourceLine } from './sources.ts'

/** [N10] As in python/faultline/net/socket_options.py, which reports those that libraries set. */
export const UNREAD_SOCKET_OPTIONS = `
  SO_RCVBUF SO_SNDBUF SO_RCVLOWAT SO_REUSEPORT SO_BINDTODEVICE SO_BINDTOIFINDEX SO_OOBINLINE
  TCP_CORK TCP_DEFER_ACCEPT TCP_INFO TCP_MD5SIG TCP_MD5SIG_EXT TCP_NOTSENT_LOWAT TCP_REPAIR TCP_ULP TCP_WINDOW_CLAMP
  IP_FREEBIND IP_TRANSPARENT`
  .trim()
  .split(/\s+/)

const IGNORED: readonly [pattern: RegExp, instead: string][] = [
  [new RegExp(`\\b(${UNREAD_SOCKET_OPTIONS.join('|')})\\b`), 'a socket only stores this option'],
  [/\breuse_port(?=\s*=\s*True)/, 'two sockets never share a port'],
  [/\b(local_addr|source_address)(?=\s*=(?!=|\s*None))/, 'the network chooses the address and port of a caller'],
  [/\bMSG_OOB\b/, 'urgent data arrives like any other'],
  [/\bsetlocale(?=\()/, 'every locale is accepted, and formats and sorts like C'],
  [/\bsetrlimit(?=\()/, 'a process only stores its limits'],
]

/** Port 0 asks for any free port. */
const BINDS = /\.bind\(\((?!.*,\s*0\s*\))/

/** [N10] Leaving out SO_REUSEADDR is a setting too. */
export function plainBindFindings(lines: readonly SourceLine[]): Finding[] {
  const reusing = new Set(lines.filter(({ text }) => text.includes('SO_REUSEADDR')).map(({ file }) => file))
  const message =
    'A lab has no TIME_WAIT, so this `bind` gets a port that has just been closed. Linux can refuse it for a minute.'
  return lines
    .filter(({ file, text }) => BINDS.test(text) && !reusing.has(file))
    .map(({ file, line }) => ({ kind: 'difference', file, line, message, wayOut: 'Set `SO_REUSEADDR` first.' }))
}

/** The settings that a project's own code makes, and that a lab accepts without an effect. */
export const ignoredCodeSettings = (lines: readonly SourceLine[]): Finding[] =>
  IGNORED.flatMap(([pattern, instead]) =>
    lines.flatMap(({ file, line, text }): Finding[] => {
      const [name] = pattern.exec(text) ?? []
      const message = `\`${name}\` has no effect in a lab: ${instead}.`
      return name === undefined ? [] : [{ kind: 'difference', file, line, message, wayOut: '' }]
    }),
  )
