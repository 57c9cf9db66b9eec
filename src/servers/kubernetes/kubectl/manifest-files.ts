import type { KubeObject } from '../../../contract/kubernetes.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import { findKustomizationFile } from '../../../lab/kubernetes/kustomize/kustomization.ts'
import { manifestsAt, readManifests, type ReadObject } from '../../../lab/kubernetes/manifests.ts'
import { getParentFolder, resolvePath } from '../../../lab/paths.ts'
import type { Arguments } from './arguments.ts'
import { Failure, quoted } from './failure.ts'
import type { Session } from './session.ts'

export const hasFileArguments = (args: Arguments): boolean =>
  args.all('filename').length > 0 || args.text('kustomize') !== undefined

export function kustomizationAt({ cluster: { host } }: Session, given: string): string {
  const folder = resolvePath('', given)
  const file = folder === null ? undefined : findKustomizationFile(host.files, folder)
  if (file !== undefined) return file
  throw new Failure(
    `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${given}'`,
  )
}

export const toFailures = (problems: readonly SourceProblem[]): Failure[] =>
  problems.map(
    ({ file, line, message, help }) => new Failure([`${file}:${line}: ${message}`, help].filter(Boolean).join('\n')),
  )

/** The objects in the files that -f or -k names. Problems become failures of the session, with their file and line. */
export function readFileArguments(session: Session, args: Arguments): { objects: ReadObject[]; notes: string[] } {
  const { files } = session.cluster.host
  const given = args.all('filename').flatMap((names) => names.split(','))
  const folder = args.text('kustomize')
  if (folder !== undefined && given.length > 0) throw new Failure('only one of -f or -k can be specified')
  const paths =
    folder !== undefined
      ? [kustomizationAt(session, folder)]
      : given.flatMap((name) => session.attempt(() => pathsAt(session, name, args.on('recursive'))) ?? [])
  const { objects, problems, notes } = readManifests(files, paths, folder !== undefined)
  session.failures.push(...toFailures(problems))
  return { objects, notes }
}

/** Reads an object that a command has put together, by the same rules as a manifest. */
export function decodeObject(session: Session, value: unknown): KubeObject {
  const { objects, problems, notes } = readManifests({ object: JSON.stringify(value) }, ['object'])
  for (const note of notes) session.warn(`Warning: ${note.replace(/^object:\d+: /, '')}`)
  if (problems.length === 0 && objects.length === 1) return objects[0]!.object
  throw new Failure(
    problems.map(({ message, help }) => `${message}\n${help}`).join('\n') || 'the result is no single object',
  )
}

function pathsAt({ cluster }: Session, given: string, recursive: boolean): string[] {
  if (given === '-' || /^https?:\/\//.test(given))
    throw new Failure(`a lab's kubectl reads only the project's files. Save the manifest as one, and name it with -f.`)
  const { files } = cluster.host
  const path = given === '' ? null : resolvePath('', given)
  const missing = new Failure(`the path ${quoted(given)} does not exist`)
  if (path === null) throw missing
  if (Object.hasOwn(files, path)) return [path]
  const below = Object.keys(files).filter((file) => path === '' || file.startsWith(`${path}/`))
  if (below.length === 0) throw missing
  const folders = recursive ? new Set(below.map(getParentFolder)) : [path]
  const found = [...folders].flatMap((folder) => manifestsAt(files, folder || '.')).sort()
  if (found.length > 0) return found
  throw new Failure(`error reading [${given}]: recognized file extensions are [.json .yaml .yml]`)
}
