import path from 'node:path'
import type { Page } from 'playwright-core'
import { ROOT } from '../../src/node/system/paths.ts'
import { NO_REPORT, type SittingRecord } from '../../src/contract/sitting.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { MINUTE, planSitting, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { buildCandidateCommands } from '../../src/course/sitting/play.ts'
import { computeSittingEdition } from '../../src/course/sitting/rules.ts'
import { SECOND, type Ns } from '../../src/lib/time.ts'
import { CHECKPOINT_INTERVAL } from '../../src/page/sittings/stores/checkpoints.ts'
import type { Clock } from '../../src/page/sittings/stores/saved-sitting.ts'
import { storedCheckpoint } from '../../tests/browser/stored-checkpoint.ts'
import { watchPeak } from '../browser/browser-memory.ts'
import { browserPid, running, usageOf, withSite } from '../browser/sitting.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { rounded } from '../kit/line.ts'

const EXAM = '08-capstone/04-exam'
/** The minute of reopening. All tasks are solved by then. */
const LATE = 118

export const bench: Bench<{ minutes: number; checkpointAge: Ns }> = {
  name: 'exam',
  measures: 'the time until an exam continues in Chromium, when it is reopened after 118 minutes',
  against: 'nothing',
  unit: 's',
  better: 'less',
  budget: { text: '10 s', met: (line) => line.ours <= 10 },
  rounds: 1,
  full: { minutes: LATE, checkpointAge: CHECKPOINT_INTERVAL },
  short: { minutes: 0.3, checkpointAge: SECOND },
  browser: true,
  measure: ({ minutes, checkpointAge }) =>
    withSite(async (context, url) => {
      const first = Math.max(checkpointAge, minutes * MINUTE - checkpointAge)
      // A tab of the site that runs nothing, for its storage.
      const storage = context.pages()[0]!
      await storage.goto(`${url}sandbox/manifest.json`)
      await write(storage, EXAM, await solvedUntil(first))
      const openAt = async (t: Ns): Promise<{ page: Page; seconds: number }> => {
        await write(storage, `${EXAM}:clock`, { now: t, seen: Date.now(), paused: 0, delivered: 0, draft: 'bench' })
        const page = await context.newPage()
        const begun = now()
        await page.goto(`${url}#/sitting/${EXAM}`)
        await running(page)
        return { page, seconds: (now() - begun) / 1000 }
      }

      const peak = watchPeak(await browserPid(context))
      const replayed = await openAt(first)
      let stored = await storedCheckpoint(storage, EXAM)
      for (; stored === null || stored.now < first; stored = await storedCheckpoint(storage, EXAM))
        await storage.waitForTimeout(250)
      await replayed.page.close()
      const typical = await openAt(stored.now + checkpointAge / 2)
      await typical.page.close()
      // The worst case: the tab was closed just before the next checkpoint.
      const { page, seconds } = await openAt(stored.now + checkpointAge)
      const usage = await usageOf(context)
      const points = await handIn(page)
      if (minutes === LATE && points !== '44 of 44') throw new Error(`the resumed exam has earned ${points} points`)
      return {
        ours: [seconds],
        peer: [],
        extra: {
          minutes,
          typical_s: rounded(typical.seconds),
          replay_s: rounded(replayed.seconds),
          lab_s: rounded(usage.sandbox.seconds),
          page_s: rounded(usage.page.seconds),
          tab_mb: rounded(usage.sandbox.mb + usage.page.mb),
          peak_mb: rounded(peak().browser),
          stored_mb: rounded(stored.bytes / 1e6),
          points,
        },
      }
    }),
}

/** The sitting of a candidate who has solved each task eight minutes after its mail. */
async function solvedUntil(until: Ns): Promise<SittingRecord> {
  const plan = planSitting((await loadLesson(path.join(ROOT, 'lessons', EXAM))).lesson as SittingLesson, { seed: 1 })
  const repairs = plan.tasks.map(({ mailed, solution }) => ({ t: mailed + 8 * MINUTE, hunks: solution }))
  return {
    format: 'faultline-sitting',
    version: 1,
    lesson: EXAM,
    edition: computeSittingEdition(plan),
    seed: 1,
    handedIn: null,
    hash: '',
    report: NO_REPORT,
    commands: buildCandidateCommands(plan, repairs).filter(({ t }) => t < until),
  }
}

const write = (page: Page, name: string, value: SittingRecord | Clock): Promise<void> =>
  page.evaluate(([key, text]) => localStorage.setItem(key, text), [
    `faultline:sitting:${name}`,
    JSON.stringify(value),
  ] as const)

async function handIn(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Hand in…' }).click()
  await page.getByRole('button', { name: 'Hand in', exact: true }).click()
  return (await page.getByText(/^\d+ of \d+ points;/).innerText()).split(' points')[0]!
}
