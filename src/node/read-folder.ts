import { readdir, readFile, realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import { CLUSTER_FILE, findClusterFile } from '../contract/cluster-files.ts'
import { toFileContent, type Files } from '../contract/files.ts'
import { selectPytestFiles, isIgnoredName, selectServiceFiles, type FolderReading } from '../contract/folder.ts'
import type { Lab, SourceProblem } from '../contract/lab.ts'
import { LIMITS } from '../contract/limits.ts'
import { BeforeProblem, runBefore } from '../lab/compose/run-before.ts'
import { withIgnoredSettings } from '../lab/doctor/ignored-settings.ts'
import { chooseCluster, hasLab, readLab, unusedManifest } from '../lab/read-lab.ts'
import { FolderIntake, TOO_MANY_FILES_MESSAGE } from '../contract/folder-intake.ts'
import { diagnoseMissingFunction } from '../lab/sam/missing-function.ts'
import { COMPOSE_FILES } from '../lab/compose/compose-files.ts'
import { UsageError } from '../contract/usage-error.ts'
import { withPackages } from './packages/provide-packages.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { warnOnce } from './warnings.ts'

/** Reads a folder as `filesInFolder` does, and prints which files are left out. */
export async function readFolder(dir: string, own: readonly string[] = []): Promise<FolderReading> {
  const reading = await filesInFolder(dir, own)
  warnOfSkippedFiles(dir, reading)
  return reading
}

/**
 * Reads all files of a folder in order, by POSIX path. `own`: paths of files that do not belong to the folder.
 * `isIgnored`: tests the name of each file and folder.
 */
export async function filesInFolder(
  dir: string,
  own: readonly string[] = [],
  isIgnored = isIgnoredName,
): Promise<FolderReading> {
  const intake = new FolderIntake()
  const written = new Set(own.map((file) => path.resolve(file)))
  const refuse = (words: string): UsageError =>
    new UsageError(`${dir} ${words}. Move everything that the services do not need to another folder.`)
  // Count the files before reading any, so that somebody's whole home folder is refused at once.
  const found: ListedFile[] = []
  for await (const file of filesIn(dir, isIgnored))
    if (found.push(file) > LIMITS.folderFiles) throw refuse(TOO_MANY_FILES_MESSAGE)
  for (const { name, left } of found) {
    const file = path.join(dir, name)
    if (written.has(path.resolve(file))) continue
    if (left !== undefined) intake.leave(name, left)
    else if (intake.takes(name, (await stat(file)).size)) {
      const bytes = await readFile(file)
      intake.add(name, toFileContent(bytes), bytes.length, refuse)
    }
  }
  return intake.reading()
}

export const warnOfSkippedFiles = (dir: string, { left }: FolderReading): void => {
  for (const { path: name, why } of left)
    warnOnce(`${escapeControlChars(path.join(dir, name))} is left out: ${escapeControlChars(why)}.`)
}

/** `left`: why the file cannot be part of a lab. */
interface ListedFile {
  name: string
  left?: string
}

interface Tree {
  root: string
  isIgnored(name: string): boolean
}

/**
 * Yields a folder's files, sorted by name, folder by folder. Symbolic links are followed if they stay inside the
 * folder.
 */
async function* filesIn(dir: string, isIgnored: Tree['isIgnored']): AsyncGenerator<ListedFile> {
  await checkFolder(dir)
  const root = await realpath(dir)
  yield* walk({ root, isIgnored }, '', [root])
}

/** `way`: the folders that lead to this one, as real paths. */
async function* walk(tree: Tree, below: string, way: readonly string[]): AsyncGenerator<ListedFile> {
  const here = way.at(-1)!
  const entries = await readdir(here, { withFileTypes: true })
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (tree.isIgnored(entry.name)) continue
    const name = `${below}${entry.name}`
    const real = path.join(here, entry.name)
    // Node has replaced bytes in this name, so the file cannot be opened by it.
    if (entry.name.includes('\uFFFD')) yield { name, left: 'its name is not UTF-8' }
    else if (entry.isDirectory()) yield* walk(tree, `${name}/`, [...way, real])
    else if (entry.isFile()) yield { name }
    else if (entry.isSymbolicLink()) yield* follow(tree, name, real, way)
  }
}

async function* follow(tree: Tree, name: string, link: string, way: readonly string[]): AsyncGenerator<ListedFile> {
  const { root } = tree
  const target = await realpath(link).catch(() => null)
  if (target === null) return yield { name, left: 'it is a broken link' }
  if (target !== root && !target.startsWith(`${root}${path.sep}`))
    return yield {
      name,
      left: `it is a link to ${target}, outside the folder. Replace the link with a copy of the file`,
    }
  if (!(await stat(target)).isDirectory()) return yield { name }
  if (way.includes(target)) return yield { name, left: 'it is a link to a folder that contains it' }
  yield* walk(tree, `${name}/`, [...way, target])
}

async function checkFolder(dir: string): Promise<void> {
  const root = await stat(dir).catch(() => null)
  if (!root)
    throw new UsageError(
      `${dir}: there is no such folder. Pass the folder of a project, such as one with a compose.yaml.`,
    )
  if (!root.isDirectory()) throw new UsageError(`${dir} is a file. Pass its folder: ${path.dirname(dir)}`)
}

const COMPOSE = 'compose.yaml'

function nothingToRun(dir: string, files: Files): UsageError {
  const names = Object.keys(files)
  const wrong = `${path.join(dir, COMPOSE)}: there is no such file. A project needs this file to define its services.`
  const below = names
    .filter((name) => COMPOSE_FILES.includes(path.posix.basename(name)))
    .map((name) => path.join(dir, path.posix.dirname(name)))
  if (below.length > 0)
    return new UsageError(
      `${wrong} Pass a folder that has one: ${below.slice(0, 5).join(', ')}. If the project needs files outside that folder, add this line to a .env file here instead: COMPOSE_FILE=FOLDER/${COMPOSE}`,
    )
  const template = diagnoseMissingFunction(files)
  return template
    ? noLab(dir, [template])
    : new UsageError(`${wrong} Write one (docs/projects/COMPOSE.md), for example:\n\n${EXAMPLE}`)
}

const noLab = (dir: string, problems: readonly SourceProblem[]): UsageError =>
  new UsageError(
    `${dir} contains no lab that can run:`,
    problems.map((one) => ({ ...one, file: path.join(dir, one.file) })),
  )

const EXAMPLE = `  services:
    orders:
      build: ./orders
      command: uvicorn main:app --host 0.0.0.0 --port 8001
      ports: ["8001:8001"]`

export interface Project {
  files: Files
  checks: Files
  lab: Lab
}

/**
 * Reads a folder with a lab. The checks are returned separately from the services' files, because no service may see
 * them. `own` as in readFolder.
 */
export async function readProject(
  dir: string,
  { own = [], before = [], cluster }: ReadProjectOptions = {},
): Promise<Project> {
  const project = buildProject(dir, withCluster(dir, (await readFolder(dir, own)).files, cluster))
  const lab = withIgnoredSettings(withBefore(project.lab, project.files, before), project.files)
  return { ...project, lab: await withPackages(dir, project.files, lab, 'project') }
}

/** Applies the values of `--before`. */
export function withBefore(lab: Lab, files: Files, before: readonly string[]): Lab {
  if (lab.cluster && before.length > 0)
    throw new UsageError('--before does not work in a cluster. Write the command as an init container, or as a Job.')
  return before.reduce((now, text) => {
    try {
      return runBefore(now, text, files)
    } catch (error) {
      throw error instanceof BeforeProblem ? new UsageError(`--before "${text}": ${error.message}`) : error
    }
  }, lab)
}

/**
 * `own`: files that the command itself writes. `before`: commands that run in a service's container before its program.
 */
export interface ReadProjectOptions {
  own?: readonly string[]
  before?: readonly string[]
  cluster?: boolean | undefined
}

export const LESSON_DECIDES = '--cluster: the lesson itself defines whether its lab is a cluster. Leave the option out.'

/** Applies `--cluster` to a project's files. Without it, says so if there are manifests that do not run. */
export function withCluster(dir: string, files: Files, isChosen = false): Files {
  const unused = unusedManifest(files)
  if (!isChosen && unused !== undefined)
    warnOnce(
      `${escapeControlChars(path.join(dir, unused))} is not applied. To run the project's Kubernetes manifests instead, add --cluster, or an empty file ${CLUSTER_FILE}.`,
    )
  if (isChosen && findClusterFile(files) === undefined)
    throw new UsageError(
      `--cluster: ${dir} has no manifest with a Deployment, a Job or a Pod. Put the manifests into ${path.join(dir, 'k8s')} (docs/projects/KUBERNETES.md).`,
    )
  return isChosen ? chooseCluster(files) : files
}

/** Returns the files that a project's services may see. `dir`: where they are from. */
export function selectProjectFiles(dir: string, all: Files): Files {
  if (all['lesson.md'] !== undefined) {
    throw new UsageError(`${dir} is a lesson, not a project. Use: npx faultline check ${dir}`)
  }
  const files = selectServiceFiles(all)
  if (!hasLab(files)) throw nothingToRun(dir, files)
  return files
}

/** `dir`: where the files are from. */
export function buildProject(dir: string, all: Files): Project {
  const files = selectProjectFiles(dir, all)
  const { lab, problems } = readLab(files)
  if (!lab) throw noLab(dir, problems)
  return { files, checks: selectPytestFiles(all), lab }
}
