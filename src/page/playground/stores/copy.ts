import { FOLDER_LINK_ID, HOSTED_LESSON_ID } from '../../shared/stores/reserved-lesson-ids.ts'
import type { NewProject, ProjectStores } from './types.ts'

/** [PG2] Returns the files in view as a new project: those of a lesson with its checks, a folder, or a shared link. */
export function copyAsProject({ lesson, workspace, folder, playground, shared }: ProjectStores): NewProject {
  const { files } = workspace.getState()
  if (playground !== undefined) return { ...playground.card.getState(), kind: undefined, files }
  if (folder !== null || lesson.id === HOSTED_LESSON_ID) return { name: lesson.title, files }
  if (lesson.id === FOLDER_LINK_ID)
    return { name: lesson.title, files, lesson: shared?.store.getState().link.project?.lesson }
  const readme = `# ${lesson.title}\n\nA copy of the lesson “${lesson.title}”, with its checks. Change anything you like: your work on the lesson stays as it is.\n`
  return { name: lesson.title, files: { 'README.md': readme, ...lesson.checks, ...files }, lesson: lesson.id }
}
