import type { SourceProblem } from '../../contract/lab.ts'
import { findClosestName } from '../../lib/closest-name.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { TEMPLATES } from './names.ts'

/** What a template in the project's root lacks, if it has no function. null if there is no file of that name. */
export function diagnoseMissingFunction(files: LabFiles): SourceProblem | null {
  const file = TEMPLATES.find((path) => hasLabFile(files, path))
  if (file === undefined) return null
  const text = files[file]
  const lines = typeof text === 'string' ? text.split('\n') : []
  for (const [i, line] of lines.entries()) {
    const [type, group, last = ''] = /\bAWS::(Serverless|Lambda)::(\w+)/.exec(line) ?? []
    if (findClosestName(last, ['Function']))
      return {
        file,
        line: i + 1,
        key: '',
        message: `AWS has no resources of the type ${type}`,
        help: `Did you mean AWS::${group}::Function?`,
      }
  }
  return {
    file,
    line: 1,
    key: '',
    message: 'the template has no function, and nothing else here says what runs',
    help: 'Give it a resource of the type AWS::Serverless::Function (docs/projects/FUNCTIONS.md), or add a compose.yaml (docs/projects/COMPOSE.md).',
  }
}
