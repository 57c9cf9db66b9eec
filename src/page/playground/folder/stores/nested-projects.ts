import { isLabFile, type FileContent, type Files } from '../../../shared/stores/contract.ts'

/** Projects in the subfolders of a folder that has no lab itself, as paths. */
interface NestedProjects {
  lessons: string[]
  labs: string[]
}

/** Finds the projects in subfolders. A lab's file inside a lesson does not count, because it is not a lab by itself. */
export function findNestedProjects(files: Readonly<Files>): NestedProjects {
  const lessons = foldersWith(files, (name) => name === 'lesson.md')
  const labs = foldersWith(files, isLabFile).filter(
    (lab) => !lessons.some((lesson) => lesson === '' || lab.startsWith(`${lesson}/`)),
  )
  return { lessons, labs }
}

/** The folders that contain such a file; '' is the folder itself. */
const foldersWith = (files: Readonly<Files>, isIt: (name: string, content: FileContent) => boolean): string[] => [
  ...new Set(
    Object.entries(files).flatMap(([path, content]) =>
      isIt(path.slice(path.lastIndexOf('/') + 1), content) ? [path.slice(0, Math.max(0, path.lastIndexOf('/')))] : [],
    ),
  ),
]
