import { getFileText } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import { Failure } from '../../../../shell/system/errors.ts'

/**
 * The terminal's working directory is the folder of the learner's files, so paths match the names of the editor's tabs.
 */
const cleaned = (path: string): string =>
  path
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/')

/** Lists a folder of the project; folders end with a slash. */
export function listProjectFolder(files: ProjectFiles, folder: string): string[] {
  const inside = cleaned(folder)
  const prefix = inside === '' ? '' : `${inside}/`
  const paths = Object.keys(files)
    .filter((path) => path.startsWith(prefix))
    .map((path) => path.slice(prefix.length))
  if (paths.length === 0 && inside !== '') throw new Failure(`there is no folder ${inside} in your project. Type ls`)
  return [...new Set(paths.map((path) => path.replace(/\/.*/s, '/')))].sort()
}

export function readProjectFile(files: ProjectFiles, name: string): string {
  const path = cleaned(name)
  const text = getFileText(files, path)
  if (text !== undefined) return text
  if (Object.hasOwn(files, path)) throw new Failure(`${path} is not a text file`)
  const others = Object.keys(files).filter((other) => other.endsWith(`/${path}`))
  throw new Failure(
    `there is no file ${path} in your project.${others.length > 0 ? ` Did you mean ${others.join(' or ')}?` : ' Type ls'}`,
  )
}
