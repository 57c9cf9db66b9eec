import { onTestFinished } from 'vitest'
import { readLab } from '../../src/lab/read-lab.ts'
import { SECOND } from '../../src/lib/time.ts'
import { createStores } from '../../src/page/shell/stores/stores.ts'
import type { SchoolClient } from '../../src/page/shared/stores/school/client.ts'
import { fakeBrowser, settle } from '../page/fakes.ts'
import { fakeRuntime, type FakeRun } from '../page/fake-runtime.ts'
import type { Person, TestSchool } from './fixture.ts'
import { EXAM } from './tiny-exam.ts'

const REAL_TIME = { mode: 'paced', speed: 1 } as const

/** A candidate's browser, with the page's real stores and a lab that does as it is told. Returns how to open the sitting. */
export function examBrowser(test: TestSchool, { who, classId, id }: { who: Person; classId: string; id: string }) {
  const browser = fakeBrowser()
  let pending: Promise<unknown> = Promise.resolve()
  const request = (method: string, path: string, body?: unknown) => (pending = test.json(who, method, path, body))
  return async () => {
    let now = 0
    const runtime = fakeRuntime({
      onCommand: (run, command) => run.emit({ kind: 'command', t: now, process: '', step: 7, command }),
    })
    const { ports, timers } = browser.tab(runtime)
    const app = createStores(
      { cards: [], loadLesson: () => Promise.reject(new Error('the site has no such lesson')) },
      { ...ports, readLab, now: () => test.time, school: { request } as SchoolClient },
    )
    const endings: string[] = []
    const stores = await (
      await app.schoolExam(EXAM, classId)
    ).open(id, {
      onOver: () => endings.push('over'),
      onRefusal: (reason) => endings.push(reason),
      onRestart: () => endings.push('restart'),
    })
    let closed: Promise<void> | undefined
    const close = () => (closed ??= stores.dispose())
    onTestFinished(close)
    await settle()
    let played = 0
    const runTo = (t: number, pace: Parameters<FakeRun['clock']>[1]) => {
      const run = runtime.last()
      const due = run.request.commands.slice(played).filter((one) => one.t <= t)
      played += due.length
      for (const one of due) run.emit({ kind: 'command', process: '', ...one })
      run.clock((now = t), pace)
    }
    /** The lab arrives at once wherever it hurries to. */
    const pass = async (seconds: number) => {
      for (let i = 0; i < seconds * 2; i++) {
        test.time += 500
        const pace = runtime.last().paces.at(-1)!
        if (pace.mode === 'until') runTo(pace.t, { mode: 'paused' })
        else if (pace.mode === 'paced') runTo(now + SECOND / 2, REAL_TIME)
        timers.pass(500)
        await pending
        await settle()
      }
    }
    await pass(1)
    const jumpTo = (seconds: number) => runTo(seconds * SECOND, REAL_TIME)
    return { ...stores, endings, pass, jumpTo, close, state: () => stores.sitting!.getState() }
  }
}
