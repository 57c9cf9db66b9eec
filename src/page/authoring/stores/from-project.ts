import { projectDraft } from '../../../authoring/editing/new-drafts.ts'
import type { Files } from '../../../contract/files.ts'
import { selectServiceFiles } from '../../../contract/folder.ts'
import { chooseInitialFiles } from '../../playground/folder/stores/lesson.ts'
import type { NewProject } from '../../playground/stores/types.ts'
import { loadProjectOrigin } from '../../playground/stores/origin.ts'
import { contextFolder } from '../../../lab/reload/affected-services.ts'
import type { Authoring } from './authoring.ts'

/** Returns a draft with a project's files, its saved requests and faults, and the outside world that it calls. */
export async function draftFromProject(project: NewProject, { app, ports, library }: Authoring): Promise<Files> {
  const { name: title, files, lesson = '' } = project
  const [{ kept }, { lab }, { worlds }] = await Promise.all([
    loadProjectOrigin(project, app.loadLesson, ports),
    ports.readLab(selectServiceFiles(files)),
    library(),
  ])
  const [program] = kept.open ?? chooseInitialFiles(files, lab?.services.map(contextFolder))
  if (program === undefined) throw new Error(`${title} has no files yet.`)
  const { requests = [], faults = [] } = kept
  return {
    ...projectDraft({ title, files, requests, faults, program }),
    ...(Object.hasOwn(worlds, lesson) && { 'world.ts': worlds[lesson]! }),
  }
}
