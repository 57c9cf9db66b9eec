import { selectPytestFiles, findLabFile, selectTextFiles } from '../../../shared/stores/contract.ts'
import type { Lesson, ProseSection, RunLink } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import { FOLDER_LINK_ID } from '../../../shared/stores/reserved-lesson-ids.ts'

/** Wraps a folder as a lesson without text. All its files are the learner's own from the start. */
export function folderToLesson(name: string, files: ProjectFiles, contexts: readonly string[] = []): Lesson {
  return {
    id: `folder/${name}`,
    part: { id: 'folder', title: 'Your folder', order: 0 },
    order: 0,
    title: name,
    summary: '',
    objectives: [],
    minutes: 0,
    open: chooseInitialFiles(files, contexts),
    seeds: [1],
    points: 0,
    start: { ...files },
    solution: {},
    checks: selectTextFiles(selectPytestFiles(files)),
    requests: [],
    faults: [],
    prose: [],
    sources: [],
  }
}

/** A link to a folder's run contains all files of the services, so it needs no lesson's files below them. */
export const toLinkBaseLesson = (lesson: Lesson): Lesson => ({ ...lesson, id: FOLDER_LINK_ID, start: {} })

/** Wraps somebody's shared folder or project as a lesson for viewing. */
export function lessonOfLink({ project, moment }: RunLink, files: ProjectFiles, prose: ProseSection[]): Lesson {
  const lesson = folderToLesson(project?.name ?? 'Shared run', files)
  return toLinkBaseLesson({
    ...lesson,
    part: { ...lesson.part, title: project === undefined ? 'Shared folder' : 'Shared project' },
    summary:
      moment === undefined
        ? 'Send requests to this project, inject faults and read its code. Fork it to edit the code.'
        : 'A replay of what the person who shared this link did. Fork it to continue from there, and to edit the code.',
    ...(project !== undefined && moment !== undefined ? { layout: 'watch' } : {}),
    prose,
  })
}

/**
 * Returns the files to open first: the program of the first service, then the file that says what runs. `contexts`: the
 * services' folders, in their order.
 */
export function chooseInitialFiles(files: ProjectFiles, contexts: readonly string[] = []): string[] {
  const paths = Object.keys(files)
  const programs = paths.filter((path) => /(^|\/)(main|app)\.py$/.test(path) && !path.startsWith('checks/'))
  const ofFirst = contexts
    .map((context) => programs.find((path) => path.startsWith(context === '' ? '' : `${context}/`)))
    .find((path) => path !== undefined)
  const program = ofFirst ?? programs[0] ?? paths.find((path) => path.endsWith('.py'))
  const open = [program, findLabFile(files)].filter((path) => path !== undefined)
  return open.length > 0 ? open : paths.slice(0, 1)
}
