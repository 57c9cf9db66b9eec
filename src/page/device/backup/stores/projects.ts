import { computeFileEdits } from '../../../shared/stores/files.ts'
import type { Project, Projects } from '../../../playground/stores/types.ts'
import { tidyName } from '../../../playground/stores/projects.ts'
import type { RunLinks } from '../../../lab/stores/ports.ts'
import type { RestoreResult } from './types.ts'

/** Returns all projects with their current files. */
export async function backUpProjects(projects: Projects): Promise<Project[]> {
  const all = await Promise.all((await projects.list()).map(({ id }) => projects.read(id)))
  return all.filter((project) => project !== null)
}

/** The id of a restored copy is that of its original, a dash and the digest of its files. */
const originOf = (id: string): string => id.split('-')[0]!

/**
 * Restores a project, unless this browser has one of the same origin with the same files. If it has another version,
 * both are kept. The copy's id follows from its files, so restoring again makes no further copy.
 */
export async function restoreProject(
  project: Project,
  projects: Projects,
  { computeFilesDigest }: Pick<RunLinks, 'computeFilesDigest'>,
  restored: RestoreResult,
): Promise<void> {
  const cards = await projects.list()
  const copyId = `${originOf(project.id)}-${computeFilesDigest(project.files)}`
  for (const { id } of cards.filter((card) => originOf(card.id) === originOf(project.id))) {
    const own = await projects.read(id)
    if (id === copyId || (own !== null && Object.keys(computeFileEdits(own.files, project.files)).length === 0)) return
  }
  const isCopy = cards.some(({ id }) => id === project.id)
  const wanted = tidyName(project.name)
  let name = wanted
  for (let n = 1; cards.some((card) => card.name === name); n++) name = `${wanted} (backup${n > 1 ? ` ${n}` : ''})`
  await projects.restore({ ...project, id: isCopy ? copyId : project.id, name })
  ;(isCopy ? restored.copies : restored.projects).push(name)
}
