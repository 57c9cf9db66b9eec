import { CLUSTER_FILE, findClusterFile } from './cluster-files.ts'
import { getFileText, isSameContent, type Files } from './files.ts'
import { isLabFile, type Lab } from './lab.ts'
import type { Lesson } from './lesson.ts'
import { hasLockedDockerfile, isLocked } from './locked-files.ts'

/** The files that define a lab besides its Compose file and its template. */
const BESIDE = /^((docker-)?compose\.override\.ya?ml|samconfig\.toml|\.env)$/
/** Matches the override of an exported project (src/lab/export/override.ts), which is not the learner's. */
const WIRING = /^(#.*\n)*# (Puts toxiproxy|Makes the services run in Docker)/

export const definesLab = (path: string, file: Files[string] | undefined): boolean =>
  BESIDE.test(path) || isLabFile(path, file)

const folderOf = (path: string): string => path.slice(0, path.indexOf('/') + 1)

export interface GradedFileSelection {
  files: Files
  /** Files that the learner changed, added or deleted, but that are graded as the lesson has them. */
  putBack: string[]
}

export type Task = Pick<Lesson, 'start' | 'solution' | 'editable' | 'locked'>

/** Where an export puts its programs, also in a copy of the project. Hidden folders, such as .github, belong to tools. */
const EXPORT_FOLDER = /^(?!\.)(?:[^/]+\/)*?faultline\//

/**
 * [GR9] Whether a file is in a folder faultline/, which is neither run nor compared, so that no code can hide among an
 * export's. It is an ordinary folder if the lesson has files there, or has no solution and thus runs everything.
 */
export function isReserved({ start, solution }: Task, path: string): boolean {
  const [folder] = EXPORT_FOLDER.exec(path) ?? []
  if (folder === undefined || Object.keys(solution).length === 0) return false
  return !Object.keys({ ...start, ...solution }).some((given) => given.startsWith(folder))
}

const listInstalls = (dockerfile = ''): string[] =>
  dockerfile
    .replaceAll(/\\\r?\n/g, ' ')
    .split('\n')
    .filter((line) => /^\s*RUN\b.*\b(pip3?|uv|poetry|pipenv|pdm)\b/i.test(line))
    .map((line) => line.trim().replaceAll(/\s+/g, ' '))

/** [G80] A grader installs only the lesson's packages, so Check must not use a Dockerfile that asks for others. */
function installsMore(path: string, files: Readonly<Files>, start: Files): boolean {
  if (!path.endsWith('Dockerfile')) return false
  const given = listInstalls(getFileText(start, path))
  return listInstalls(getFileText(files, path)).some((line) => !given.includes(line))
}

/**
 * [G1] [G80] Says whether the learner's version of a file is graded. It is for the files that the solution changes, the
 * lesson's `editable` ones, and files that the learner added beside them. Everything else, such as a locked file,
 * another team's service or compose.yaml, comes from the lesson, so that a verdict depends only on the learner's work.
 */
export function createCountsTest(lesson: Task, files: Readonly<Files>): (path: string) => boolean {
  const { start, solution, editable = [] } = lesson
  const own = [...Object.keys(solution), ...editable]
  const asked = new Set(own.map(folderOf))
  const given = new Set(Object.keys(start).map(folderOf))
  const isCluster = findClusterFile({ ...start, ...solution }) !== undefined
  return (path) => {
    if (own.length === 0 || Object.hasOwn(solution, path)) return true
    // An upload may have only the files that its learner has changed.
    if (editable.includes(path)) return Object.hasOwn(files, path) && !installsMore(path, files, start)
    if (Object.hasOwn(start, path) || isLocked(lesson, path)) return false
    if (definesLab(path, files[path]) || isReserved(lesson, path)) return false
    const folder = folderOf(path)
    // In a cluster, a folder such as payments-v1/ would take the place of payments/.
    const isGiven =
      given.has(folder) ||
      (isCluster && [...given].some((one) => !asked.has(one) && folder.startsWith(`${one.slice(0, -1)}-`)))
    return folder === '' || asked.has(folder) || !isGiven
  }
}

/** Selects the files that a lesson grades. Check, `faultline test` and every grader call this. */
export function gradedFiles(lesson: Task, files: Readonly<Files>): GradedFileSelection {
  const { start, solution } = lesson
  if (Object.keys(solution).length === 0) return { files: { ...files }, putBack: [] }
  const isLearners = createCountsTest(lesson, files)
  const paths = [...new Set([...Object.keys(start), ...Object.keys(files)])].sort()
  const graded = paths.flatMap((path) => {
    const from = isLearners(path) ? files : start
    return Object.hasOwn(from, path) ? [[path, from[path]!] as const] : []
  })
  // `cluster: true` adds this file to the starter, so a copy of the lesson's folder lacks it.
  const isImplied = (path: string): boolean => path === CLUSTER_FILE && !Object.hasOwn(files, path)
  const putBack = paths.filter(
    (path) =>
      !isLearners(path) && !isSameContent(start[path], files[path]) && !isWiring(files[path]) && !isImplied(path),
  )
  return { files: Object.fromEntries(graded), putBack }
}

const isWiring = (file: Files[string] | undefined): boolean => typeof file === 'string' && WIRING.test(file)

/**
 * The lab for the graded files. The learner's own services are built and started as the learner configured them,
 * because their files may have moved, unless the Dockerfile is locked. `own` is the lab of the submitted files, or null
 * if it cannot be read.
 */
export function gradedLab(lesson: Task, lab: Lab, own: Lab | null): Lab {
  const services = lab.services.map((service) => {
    const theirs = own?.services.find(({ name }) => name === service.name)
    const isAsked = Object.keys(lesson.solution).some(
      (path) => service.context === '' || path.startsWith(`${service.context}/`),
    )
    // The cluster starts a workload, from the graded manifests and Dockerfiles.
    return theirs && isAsked && !service.workload && !hasLockedDockerfile(lesson, service.context)
      ? { ...service, context: theirs.context, command: theirs.command }
      : service
  })
  return { ...lab, services }
}
