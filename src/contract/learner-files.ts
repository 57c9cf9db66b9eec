import { CLUSTER_FILE, findClusterFile } from './cluster-files.ts'
import { isSameContent, type Files } from './files.ts'
import { isLabFile, type Lab } from './lab.ts'
import type { Lesson } from './lesson.ts'

/** The files that define a lab besides its Compose file and its template. */
const BESIDE = /^((docker-)?compose\.override\.ya?ml|samconfig\.toml|\.env)$/
/** Matches the override of an exported project (src/lab/export/override.ts), which is not the learner's. */
const WIRING = /^(#.*\n)*# (Puts toxiproxy|Makes the services run in Docker)/

const folderOf = (path: string): string => path.slice(0, path.indexOf('/') + 1)

export interface GradedFileSelection {
  files: Files
  /** Files that the learner changed, added or deleted, but that are graded as the lesson has them. */
  putBack: string[]
}

/**
 * Selects the files that a lesson grades: the learner's version of the files that the solution changes, and files that
 * the learner added beside them. Everything else, such as another team's service or compose.yaml, comes from the
 * lesson, so that a verdict depends only on what the lesson asks for.
 */
export function gradedFiles(
  { start, solution }: Pick<Lesson, 'start' | 'solution'>,
  files: Readonly<Files>,
): GradedFileSelection {
  if (Object.keys(solution).length === 0) return { files: { ...files }, putBack: [] }
  const asked = new Set(Object.keys(solution).map(folderOf))
  const given = new Set(Object.keys(start).map(folderOf))
  const isCluster = findClusterFile({ ...start, ...solution }) !== undefined
  const isLearners = (path: string): boolean => {
    if (Object.hasOwn(solution, path)) return true
    if (Object.hasOwn(start, path) || BESIDE.test(path) || isLabFile(path, files[path])) return false
    const folder = folderOf(path)
    // In a cluster, a folder such as payments-v1/ would take the place of payments/.
    const isGiven =
      given.has(folder) ||
      (isCluster && [...given].some((one) => !asked.has(one) && folder.startsWith(`${one.slice(0, -1)}-`)))
    return folder === '' || asked.has(folder) || !isGiven
  }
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
 * because their files may have moved. `own` is the lab of the submitted files, or null if it cannot be read.
 */
export function gradedLab({ solution }: Pick<Lesson, 'solution'>, lab: Lab, own: Lab | null): Lab {
  const services = lab.services.map((service) => {
    const theirs = own?.services.find(({ name }) => name === service.name)
    const isAsked = Object.keys(solution).some(
      (path) => service.context === '' || path.startsWith(`${service.context}/`),
    )
    // The cluster starts a workload, from the graded manifests and Dockerfiles.
    return theirs && isAsked && !service.workload
      ? { ...service, context: theirs.context, command: theirs.command }
      : service
  })
  return { ...lab, services }
}
