import { containerPath, getCopyRules } from '../../contract/container.ts'
import type { Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import { stripStringsAndComments } from '../python-source.ts'

export interface SourceLine {
  file: string
  line: number
  text: string
}

/** Files that no service runs. */
const NOT_RUN =
  /(^|\/)(tests?|docs?|examples?|benchmarks?)\/|(^|\/)(test_[^/]*|[^/]*_test|conftest|setup|noxfile|locustfile)\.py$/

function isInContainer(service: LabService, file: string): boolean {
  const mounted = (service.volumes ?? []).flatMap(({ name }) => (name.startsWith('./') ? name.slice(2) : []))
  return (
    getCopyRules(service).some((copied) => containerPath(copied, file) !== null) ||
    mounted.some((name) => name === '' || file === name || file.startsWith(`${name}/`))
  )
}

/** The lines of Python code in the containers of these services. */
export function listPythonLines(services: readonly LabService[], files: Files): SourceLine[] {
  return Object.entries(files).flatMap(([file, source]) =>
    typeof source === 'string' &&
    file.endsWith('.py') &&
    !NOT_RUN.test(file) &&
    services.some((service) => isInContainer(service, file))
      ? stripStringsAndComments(source)
          .split('\n')
          .flatMap((text, i) => (text.trim() === '' ? [] : { file, line: i + 1, text }))
      : [],
  )
}

/** The top-level modules that a line imports. */
export function parseImportedModules({ text }: SourceLine): string[] {
  const [, keyword, rest = ''] = /^\s*(from|import)\s(.*)/.exec(text) ?? []
  const names = keyword === 'import' ? rest.split(',') : keyword === 'from' ? [rest] : []
  return names.flatMap((name) => /^\w+/.exec(name.trimStart()) ?? [])
}
