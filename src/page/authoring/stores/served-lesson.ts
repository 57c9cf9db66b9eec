import type { StoreApi } from 'zustand/vanilla'
import type { LessonContext, LessonResults } from '../../../authoring/served-lesson.ts'
import type { Folder } from '../../../contract/folder.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'

/** The lesson that `faultline author` serves. */
export interface ServedLesson {
  folder: Folder
  /** What the command has last said. */
  announced: StoreApi<{ context: LessonContext; results: LessonResults | null }>
  /** Labs get the packages that learners will get. `loadWorld` takes the script of a world. */
  ports: PlaygroundPorts
  close(): void
}
