import type { Files } from '../contract/files.ts'
import type { Lab } from '../contract/lab.ts'
import type { LoadedLesson } from '../contract/lesson.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'

/** The files of a lesson, wherever they are kept. */
export interface LessonFiles {
  /** Returns the path of one of the lesson's files, as messages show it and as the other methods take it. */
  pathOf(file: string): string
  read(path: string): Promise<string>
  /** Returns all the lesson's files, by their paths in its folder. */
  readAll(): Promise<Files>
  write(path: string, text: string): Promise<void>
  /** Also removes the folders that it leaves empty. */
  remove(path: string): Promise<void>
  /** Loads the lesson as it is now. */
  load(): Promise<LoadedLesson>
}

/** Everything that proving a lesson needs from its platform. */
export interface LessonHost extends LessonFiles {
  /** Tells this lesson from all others in a cache. */
  id: string
  world: OutsideWorld | null
  /** Returns the lab with the Python packages that its files require. */
  withPackages(files: Files, lab: Lab): Promise<Lab>
  /** Runs a task once a sandbox is free. */
  inSandbox<T>(task: (runtime: SandboxRuntime) => Promise<T>): Promise<T>
}
