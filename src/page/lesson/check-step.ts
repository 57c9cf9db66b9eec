import type { LessonStores } from '../lab/index.ts'

/** [U70] Runs the checks of one step, and shows them. */
export function checkStep({ ui, checks }: LessonStores, id: string, names: string[]): void {
  ui.getState().showPanel('checks')
  void checks.getState().run({ id, names })
}
