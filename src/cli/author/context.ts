import path from 'node:path'
import type { LessonContext } from '../../authoring/served-lesson.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { findLessonByFolder, readCourse } from '../../course/lesson/course.ts'
import { collectLinkTargets, findTemplateRoot, readFiles, readTemplates } from '../../course/lesson/load.ts'
import { earlierMilestones } from '../../course/lesson/milestones.ts'
import type { LessonLocation } from '../../node/find-lessons.ts'
import { worldScript } from '../../publish/site/world-script.ts'

/** Reads what lies around a lesson with these files. The check of the lesson reports any mistake there. */
export async function readLessonContext({ folder, chosenBy }: LessonLocation, files: Files): Promise<LessonContext> {
  const course = readCourse(chosenBy ?? folder)
  const place = { ...findLessonByFolder(course, folder), folder }
  const { id, part, isBuiltIn } = place
  return {
    id,
    part: { id: part.id, title: part.title ?? part.id, order: part.order },
    ...collectLinkTargets(course, id, isBuiltIn),
    templates: await readTemplates([BUILT_IN, findTemplateRoot(place, course)]),
    continued: await earlierMilestones(folder, files, course, (other) => readFiles(other, []), []),
    hasGuards: course.settings.guards ?? isBuiltIn,
    world: worldForPage(getFileText(files, 'world.ts'), folder),
  }
}

function worldForPage(source: string | undefined, folder: string): string {
  try {
    return source === undefined ? '' : worldScript(source, path.join(folder, 'world.ts'))
  } catch {
    return ''
  }
}
