import type { SourceProblem } from '../contract/lab.ts'
import type { Field } from '../lab/yaml/fields.ts'
import { createProblems } from '../lab/problems.ts'
import type { Container } from '../lab/images/settings-file.ts'
import type { ServerIo } from './server.ts'

/**
 * Reads a server's configuration from the files that are in its container now. `problems` names them by their paths
 * there.
 */
export function readServerConfig<T>(
  io: ServerIo,
  name: string,
  command: readonly string[],
  read: (service: Field, container: Container) => T,
): { config: T; problems: SourceProblem[] } {
  const problems = createProblems('the command')
  const from = { file: problems.file, base: '' }
  const service: Field = {
    key: `services.${name}`,
    line: 1,
    from,
    value: { kind: 'scalar', line: 1, from, value: null },
    problems,
  }
  return { config: read(service, { command, volumes: [], given: io.texts(), files: {} }), problems: problems.list }
}
