import { getErrorMessage } from '../../lib/error-message.ts'
import type { LessonStores } from '../lab/index.ts'
import { copyAsProject } from './stores/copy.ts'
import { stashForkedRun } from './stores/forked-run.ts'
import { toast } from '../design/index.ts'
import type { PlaygroundApp } from './stores/ports.ts'

/** Copies the files in view into a new project of the playground, and opens it. */
export async function openCopy(app: PlaygroundApp, stores: LessonStores, goTo: (path: string) => void): Promise<void> {
  try {
    const id = await (await app.projects()).create(copyAsProject(stores))
    stashForkedRun(id, stores)
    goTo(`/playground/${id}`)
  } catch (error) {
    toast(`The copy could not be saved. ${getErrorMessage(error)}`, 'failed')
  }
}
