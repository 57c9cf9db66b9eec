import { getFileText } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import { isRecord } from '../../lib/is-record.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { resolveDockerfileName } from '../dockerfile/build.ts'
import { readDockerfile } from '../dockerfile/dockerfile.ts'
import { imageProblem } from '../images/supported.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { createProblems } from '../problems.ts'
import { parseYaml, plainValue } from '../yaml/parse.ts'

/** Finds the folder that an image is built from. */

/** The last part of an image's name, and its tag: registry.example.com/shop/orders:v2 is `orders` and `v2`. */
export function nameAndTag(image: string): { name: string; tag: string } {
  const [name = '', tag = 'latest'] = image.split('@')[0]!.split('/').at(-1)!.split(':')
  return { name, tag }
}

export const lastPart = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The folders with a Dockerfile, the outermost first, and then those at the top that have only Python files. */
export function imageFolders(files: LabFiles): string[] {
  const paths = Object.keys(files).sort((a, b) => a.split('/').length - b.split('/').length || (a < b ? -1 : 1))
  const built = paths
    .filter((path) => /^[Dd]ockerfile$/.test(lastPart(path)))
    .map(getParentFolder)
    .map((folder) => (isApart(files, folder) ? getParentFolder(folder) : folder))
  const plain = paths.filter((path) => path.includes('/') && path.endsWith('.py')).map((path) => path.split('/')[0]!)
  return [...new Set([...built, ...plain])]
}

/** Whether a folder is a docker/ without code, whose Dockerfile builds the folder around it. */
const isApart = (files: LabFiles, folder: string): boolean =>
  lastPart(folder) === 'docker' &&
  !Object.keys(files).some((path) => path.startsWith(`${folder}/`) && path.endsWith('.py'))

/** The path of a folder's Dockerfile within the folder; undefined if it has none. */
export const findFolderDockerfile = (files: LabFiles, folder: string): string | undefined =>
  [resolveDockerfileName(files, folder), 'docker/Dockerfile'].find((name) =>
    hasLabFile(files, resolvePath(folder, name) ?? ''),
  )

/** The image that a folder's own is based on; '' if that is unknown. */
export function readBaseImage(files: LabFiles, folder: string): string {
  const text = getFileText(files, resolvePath(folder, findFolderDockerfile(files, folder) ?? 'Dockerfile') ?? '') ?? ''
  return readDockerfile(text, folder, { args: {}, target: undefined }, createProblems(''))?.base ?? ''
}

/** The folder that skaffold.yaml gives for an image. Source: https://skaffold.dev/docs/references/yaml/ */
function skaffoldContext(files: LabFiles, name: string): string | null {
  const config = plainValue(parseYaml(getFileText(files, 'skaffold.yaml') ?? ''))
  const artifacts = isRecord(config) && isRecord(config['build']) ? [config['build']['artifacts']].flat() : []
  const artifact = artifacts.filter(isRecord).find(({ image }) => nameAndTag(String(image)).name === name)
  return artifact ? resolvePath('', String(artifact['context'] ?? '.')) : null
}

/**
 * NAME-TAG, or else NAME or what skaffold.yaml says. For a prefixed name such as shop-orders, it is the folder with a
 * Dockerfile that is named after the end, since many projects put their own name first.
 */
export function folderOfImage(files: LabFiles, image: string): string | undefined {
  if (imageProblem(image) === null) return undefined
  const { name, tag } = nameAndTag(image)
  const folders = imageFolders(files)
  const named = (wanted: string): string | undefined => folders.find((folder) => lastPart(folder) === wanted)
  const isEnd = (folder: string): boolean =>
    name.replaceAll('_', '-').endsWith(`-${lastPart(folder).replaceAll('_', '-')}`) &&
    findFolderDockerfile(files, folder) !== undefined
  const declared = skaffoldContext(files, name)
  return named(`${name}-${tag}`) ?? named(name) ?? folders.find((folder) => folder === declared) ?? folders.find(isEnd)
}

/** `images` knows the folders that were guessed at the start. */
export const findBuildContext = (files: LabFiles, images: readonly LabService[], image: string): string | undefined =>
  folderOfImage(files, image) ?? images.find((one) => one.image === nameAndTag(image).name)?.context
