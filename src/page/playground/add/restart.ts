import { isLive, type LessonStores } from '../../lab/index.ts'

/** Runs the lab again with the present files, unless it is stopped. A start that is under way has to finish first. */
export async function restartIfRunning(run: LessonStores['run']): Promise<void> {
  if (run.getState().status === 'starting') {
    await new Promise<void>((resolve) => {
      const leave = run.subscribe(({ status }) => {
        if (status === 'starting') return
        leave()
        resolve()
      })
    })
  }
  const { status, runId, start } = run.getState()
  // A project that has been closed has no run id.
  if (runId !== '' && isLive({ status })) await start()
}
