import { getFileText, type Lesson } from '../../shared/stores/contract.ts'
import type { NewProject } from './types.ts'
import type { PlaygroundPorts } from './ports.ts'

export type LoadLesson = (id: string) => Promise<Lesson>

interface Origin {
  /** Replaces these parts of the project's lesson. */
  kept: Partial<Pick<Lesson, 'requests' | 'faults' | 'seeds' | 'open'>>
  /** The lesson, whose made-up secrets are public; null if there is none. */
  published: Lesson | null
  ports: PlaygroundPorts
}

/**
 * [PG2] Returns what a project keeps of the lesson that it was copied from: the outside world that its services call,
 * the saved requests and faults, and the seeds of its checks. Any other project's saved requests are those of its README.
 */
export async function loadProjectOrigin(
  { lesson: lessonId, files }: Pick<NewProject, 'lesson' | 'files'>,
  load: LoadLesson,
  ports: PlaygroundPorts,
): Promise<Origin> {
  // The course may have dropped the lesson since. The project still opens, as any other does.
  const lesson = lessonId === undefined ? null : await load(lessonId).catch(() => null)
  if (lesson === null) {
    const requests = await ports.requestsInReadme?.(getFileText(files, 'README.md') ?? '')
    return { kept: { requests: requests ?? [] }, published: null, ports }
  }
  const { requests, faults, seeds, open } = lesson
  return {
    kept: { requests, faults, seeds, open },
    published: lesson,
    ports: {
      ...ports,
      loadWorld: () => ports.loadWorld(lesson.id),
      projectOf: (project, files) => ports.projectOf({ ...project, id: lesson.id }, files),
    },
  }
}
