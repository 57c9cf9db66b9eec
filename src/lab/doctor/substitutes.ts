import type { Files } from '../../contract/files.ts'
import { getServerSystem, hasProgram, type Lab, type LabService } from '../../contract/lab.ts'
import { STAND_INS, WORKS_WITHOUT_EXTENSIONS } from '../packages/alternatives.ts'
import { formatCodeList } from '../problems.ts'
import type { ServicePackages } from './packages.ts'
import { listPythonLines } from './sources.ts'

/** From version 2, pydantic's compiled code is in another package, which does run. */
const IN_PURE_PYTHON = new Set(
  [...WORKS_WITHOUT_EXTENSIONS, ...STAND_INS.map(({ name }) => name)].filter((name) => name !== 'pydantic'),
)

/** Whether CPython would hold back what the service prints, because its output is a pipe. */
const isBuffered = (service: LabService, files: Files): boolean =>
  !service.environment['PYTHONUNBUFFERED'] &&
  !service.command.includes('-u') &&
  listPythonLines([service], files).some(({ text }) => /(?<![\w.])print\((?!.*\b(flush|file)=)/.test(text))

/** [P35] Names what a lab always replaces. These are not findings, because nearly every project would have them. */
export function describeSubstitutes(
  { services }: Lab,
  packages: readonly (ServicePackages | null)[],
  files: Files,
): string[] {
  const servers = services.filter((service) => !hasProgram(service))
  const databases = servers.filter((service) => getServerSystem(service) === 'postgres')
  const simulated = servers.filter((service) => !databases.includes(service))
  const asked = new Set(packages.flatMap((one) => one?.declared.asked.map(({ name }) => name) ?? []))
  const kinds: [string, string[]][] = [
    ['PostgreSQL 19, regardless of the image tag', databases.map(({ name }) => name)],
    ['Simulated, regardless of the image tag', simulated.map(({ name }) => name)],
    [
      'Without compiled code, so errors may be worded differently',
      [...IN_PURE_PYTHON].filter((name) => asked.has(name)).sort(),
    ],
    [
      'Unbuffered output, whereas Docker buffers it without PYTHONUNBUFFERED',
      services.filter((service) => hasProgram(service) && isBuffered(service, files)).map(({ name }) => name),
    ],
  ]
  return kinds.flatMap(([kind, names]) => (names.length === 0 ? [] : [`${kind}: ${formatCodeList(names)}.`]))
}
