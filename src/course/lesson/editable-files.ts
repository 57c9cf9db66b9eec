import { isManifest } from '../../contract/cluster-files.ts'
import { containerPath, getCopyRules, listMountRules } from '../../contract/container.ts'
import type { FileContent } from '../../contract/files.ts'
import { hasProgram, type Lab, type LabService, type SourceProblem } from '../../contract/lab.ts'
import { definesLab } from '../../contract/learner-files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { isLockedBy } from '../../contract/locked-files.ts'
import { findClosestName } from '../../lab/problems.ts'
import type { ParsedFrontmatter } from './frontmatter.ts'

type Layers = Pick<Lesson, 'start' | 'solution'>

/** A grader installs only the lesson's own packages, so Check must not use a learner's list either. */
const PACKAGE_LIST = /(^|\/)(requirements[^/]*\.(txt|in)|pyproject\.toml|Pipfile|[^/]+\.lock)$/

/** How closely a service names a file: by the longest path that it builds from, copies or mounts. -1 if it lacks it. */
function rankClaim(service: LabService, path: string): number {
  const built = hasProgram(service) ? [{ from: service.context, to: '/' }, ...getCopyRules(service)] : []
  const rules = [...built, ...listMountRules(service.volumes)].filter((rule) => containerPath(rule, path) !== null)
  return Math.max(-1, ...rules.map(({ from }) => from.length))
}

/**
 * Names the services whose own code a file is; '' if it belongs to the lab or to a server. The closest claim wins,
 * because a service that is built from the root has other services' folders in its context.
 */
function nameOwners(services: readonly LabService[], path: string, file: FileContent): string {
  const closest = Math.max(0, ...services.map((one) => rankClaim(one, path)))
  const owners = services.filter((one) => rankClaim(one, path) === closest)
  const isServers = services.some((one) => !hasProgram(one) && rankClaim(one, path) >= 0)
  const isCode = !isServers && !definesLab(path, file) && !isManifest(path, file)
  return isCode ? owners.map(({ name }) => name).join() : ''
}

/** [G80] The files that the solution leaves alone in the services that it changes. */
export function listOtherServiceFiles({ start, solution }: Layers, lab: Lab | null): string[] {
  const ownersOf = ([path, file]: [string, FileContent]): string => nameOwners(lab?.services ?? [], path, file)
  const own = new Set(Object.entries(solution).map(ownersOf).filter(Boolean))
  return Object.entries(start)
    .filter(
      ([path, file]) => !Object.hasOwn(solution, path) && !PACKAGE_LIST.test(path) && own.has(ownersOf([path, file])),
    )
    .map(([path]) => path)
}

/** [G80] Returns a lesson's `editable` and `locked`, and reports locks that cannot work. */
export function readEditableFiles(
  { data, lineOf }: ParsedFrontmatter,
  layers: Layers,
  lab: Lab | null,
  problems: SourceProblem[],
): Pick<Lesson, 'editable' | 'locked'> {
  if (data === null) return {}
  const { locked = [], editable, sitting } = data
  const report = (at: [string, number?], message: string, help: string): void =>
    void problems.push({ file: 'lesson.md', line: lineOf(...(at as string[])), key: at[0], message, help })
  if (sitting) {
    const key = editable ? 'editable' : 'locked'
    if (data[key]) report([key], 'a drill or an exam grades whatever is deployed', `Remove \`${key}\`.`)
    return {}
  }
  if (editable === 'solution') {
    const help = 'Remove either `editable` or `locked`.'
    if (data.locked) report(['locked'], 'every file that the solution does not change is already locked', help)
    return {}
  }
  const given = Object.keys(layers.start)
  for (const [i, entry] of locked.entries()) {
    if (Object.hasOwn(layers.solution, entry))
      report(['locked', i], `the solution changes ${entry}, so it cannot be locked`, 'Remove it from `locked`.')
    else if (!given.some((path) => isLockedBy(path, entry))) {
      const near = findClosestName(entry, given)
      const help = near ? `Did you mean ${near}?` : 'Name a file or a folder of the starter.'
      report(['locked', i], `locked names ${entry}, which the learner does not get`, help)
    }
  }
  const open = listOtherServiceFiles(layers, lab).filter((path) => !locked.some((entry) => isLockedBy(path, entry)))
  return { editable: open, ...(locked.length > 0 && { locked }) }
}
