import path from 'node:path'
import type { Page } from 'playwright-core'
import { ROOT } from '../../src/cli/system/paths.ts'
import { NO_REPORT, type SittingRecord } from '../../src/contract/sitting.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { MINUTE, planOf, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { deploying } from '../../src/course/sitting/play.ts'
import { editionOf } from '../../src/course/sitting/rules.ts'
import type { Ns } from '../../src/lib/time.ts'
import type { Clock } from '../../src/page/stores/sitting/saved-sitting.ts'
import { running, usageOf, withSite } from '../browser/sitting.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { rounded } from '../kit/line.ts'

const EXAM = '08-capstone/04-exam'

export const bench: Bench = {
  name: 'exam',
  measures: 'the time until an exam continues in Chromium, when it is reopened after 118 minutes',
  against: 'nothing',
  unit: 's',
  better: 'less',
  budget: { text: '10 s', met: (line) => line.ours <= 10 },
  rounds: 1,
  browser: true,
  measure: (_rounds, minutes = 118) =>
    withSite(async (context, url) => {
      const page = context.pages()[0]!
      await page.goto(url)
      await write(page, EXAM, await solvedUntil(minutes * MINUTE))
      await setClock(page, minutes * MINUTE)
      const begun = now()
      await page.goto(`${url}#/sitting/${EXAM}`)
      await running(page)
      const resumed = now() - begun
      const usage = await usageOf(context)
      return {
        ours: [resumed / 1000],
        peer: [],
        extra: {
          minutes,
          lab_s: rounded(usage.sandbox.seconds),
          page_s: rounded(usage.page.seconds),
          tab_mb: rounded(usage.sandbox.mb + usage.page.mb),
          points: await handIn(page),
        },
      }
    }),
}

/** The sitting of a candidate who has solved each task eight minutes after its mail. */
async function solvedUntil(until: Ns): Promise<SittingRecord> {
  const plan = planOf((await loadLesson(path.join(ROOT, 'lessons', EXAM))).lesson as SittingLesson, { seed: 1 })
  const repairs = plan.tasks.map(({ mailed, solution }) => ({ t: mailed + 8 * MINUTE, hunks: solution }))
  return {
    format: 'faultline-sitting',
    version: 1,
    lesson: EXAM,
    edition: editionOf(plan),
    seed: 1,
    handedIn: null,
    hash: '',
    report: NO_REPORT,
    commands: deploying(plan, repairs).filter(({ t }) => t < until),
  }
}

const write = (page: Page, name: string, value: SittingRecord | Clock): Promise<void> =>
  page.evaluate(([key, text]) => localStorage.setItem(key, text), [
    `faultline:sitting:${name}`,
    JSON.stringify(value),
  ] as const)

const setClock = (page: Page, t: Ns): Promise<void> =>
  write(page, `${EXAM}:clock`, { now: t, seen: Date.now(), paused: 0, delivered: 0, draft: 'bench' })

async function handIn(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Hand in…' }).click()
  await page.getByRole('button', { name: 'Hand in', exact: true }).click()
  return (await page.getByText(/^\d+ of \d+ points;/).innerText()).split(' points')[0]!
}
