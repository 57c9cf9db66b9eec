import type { Lesson } from '../contract.ts'
import type { StorePorts } from '../ports.ts'

export type LoadLesson = (id: string) => Promise<Lesson>

interface Origin {
  /** Replaces these parts of the project's lesson. */
  kept: Partial<Pick<Lesson, 'requests' | 'faults' | 'seeds' | 'open'>>
  ports: StorePorts
}

/**
 * [PG2] Returns what a project keeps of the lesson that it was copied from: the outside world that its services call,
 * the saved requests and faults, and the seeds of its checks.
 */
export async function originOf(lessonId: string | undefined, load: LoadLesson, ports: StorePorts): Promise<Origin> {
  if (lessonId === undefined) return { kept: {}, ports }
  // The course may have dropped the lesson since. The project still opens, as any other does.
  const lesson = await load(lessonId).catch(() => null)
  if (lesson === null) return { kept: {}, ports }
  const { requests, faults, seeds, open } = lesson
  return {
    kept: { requests, faults, seeds, open },
    ports: {
      ...ports,
      loadWorld: () => ports.loadWorld(lessonId),
      projectOf: (project, files) => ports.projectOf({ ...project, id: lessonId }, files),
    },
  }
}
