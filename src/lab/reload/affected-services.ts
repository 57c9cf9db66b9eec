import { isManifest } from '../../contract/cluster-files.ts'
import { copiesFile, mountsFile } from '../../contract/container.ts'
import { applyEdits, computeFileEdits, isSameContent, type FileEdits, type Files } from '../../contract/files.ts'
import { definesLab, listProcessNames, getServerSystem, type Lab, type LabService } from '../../contract/lab.ts'

/** Files that a lab writes itself, or that are meant for people. No process reads them while it runs. */
const NOT_CODE = /(^|\/)(README\.md|[^/]*\.log)$/
/** Files that define a Compose lab once, but that a cluster reads whenever it starts a container. */
const IN_IMAGE = /(Dockerfile[^/]*|\.dockerignore|\.sh)$/

/**
 * Returns the processes that read one of these files: those whose working directory contains it, and simulated servers
 * into which it is mounted. `versions`: the project's files, before and after a change.
 */
export function servicesTouchedBy(
  paths: readonly string[],
  lab: Lab,
  ...versions: readonly Readonly<Files>[]
): string[] {
  const code = paths.filter((path) => !NOT_CODE.test(path) && !definesLab(path, ...versions))
  return lab.services
    .filter((service) => !service.workload && code.some((path) => holds(service, path)))
    .flatMap(listProcessNames)
}

/** Returns the edits that concern a cluster. Those of a Compose service beside it arrive with that service's restart. */
export function editsForCluster(lab: Lab, known: Readonly<Files>, files: Readonly<Files>): FileEdits {
  const isWanted = (path: string): boolean =>
    !NOT_CODE.test(path) &&
    (isManifest(path, files[path] ?? known[path]) ||
      Object.values(lab.cluster?.kustomized ?? {}).some((sources) => sources.includes(path)) ||
      ((!definesLab(path, known, files) || IN_IMAGE.test(path)) &&
        !lab.services.some((service) => !service.workload && holds(service, path))))
  return Object.fromEntries(Object.entries(computeFileEdits(known, files)).filter(([path]) => isWanted(path)))
}

/** Whether edits take effect only with the next run. A cluster can take its manifests and Dockerfiles without one. */
export const needsNewRun = (lab: Lab | null, known: Readonly<Files>, files: Readonly<Files>): boolean =>
  !defineSameLab(lab?.cluster ? applyEdits(known, editsForCluster(lab, known, files)) : known, files)

export const defineSameLab = (one: Readonly<Files>, other: Readonly<Files>): boolean =>
  Object.keys({ ...one, ...other }).every(
    (path) => !definesLab(path, one, other) || isSameContent(one[path], other[path]),
  )

function holds(service: LabService, path: string): boolean {
  if (service.function) return mountsFile(service, path) || copiesFile(service, path)
  if (getServerSystem(service) !== undefined) return mountsFile(service, path)
  const context = contextFolder(service)
  return context === '' || path.startsWith(`${context}/`)
}

/** Returns the service's folder in the workspace, without leading dots or slashes at either end; '' for the root. */
export function contextFolder({ context }: LabService): string {
  return context.replace(/^\.\/?/, '').replace(/\/+$/, '')
}
