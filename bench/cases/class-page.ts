import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { ClassOverview, ClassPolicies } from '../../src/contract/school-teach.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { DAY } from '../../src/school/limits.ts'
import type { Bench, Rounds } from '../kit/bench.ts'
import { rounded } from '../kit/line.ts'
import { Learners } from '../school/learners.ts'
import { Machines } from '../school/machines.ts'
import { classIn, inNewSchool, LESSON, p95, type DatabaseKind } from '../school/set-up.ts'

const PAGE_EVERY_MS = 2000
/** Beforehand, the whole class arrives at the server that has just started, within this share of the time. */
const SHARE_ARRIVING = 1 / 6
const SHARE_HANDING_IN = 0.02

interface Sizes {
  minutes: number
  learners: number
  lessons: number
}

export const classPageBench = (database: DatabaseKind): Bench<Sizes> => ({
  name: `class-${database}`,
  measures: `\`faultline serve\` on ${database === 'embedded' ? 'its embedded database' : 'PostgreSQL'}: the p95 of a class's page after a term of 1,000 learners, 36 lessons and three submissions each, while they all work`,
  against: 'nothing',
  unit: 'ms',
  better: 'less',
  budget: {
    text: '300 ms; 1 s after a start; saves 200 ms; 1,000 MB',
    met: (line) =>
      line.ours < 300 &&
      Number(line['after_start_ms']) < 1000 &&
      Number(line['saves_p95_ms']) < 200 &&
      Number(line['server_mb']) < 1000,
  },
  rounds: 1,
  full: { minutes: 1, learners: 1000, lessons: 36 },
  short: { minutes: 0.01, learners: 2, lessons: 1 },
  browser: false,
  measure: (sizes) => inNewSchool(database, (folder, url) => measureIn(folder, url, sizes)),
})

async function measureIn(folder: string, url: string, { minutes, learners: count, lessons }: Sizes): Promise<Rounds> {
  const all = (await loadLessons(path.join(ROOT, 'lessons'))).map(({ lesson }) => lesson)
  const [term, present] = [all.slice(0, lessons), all.find(({ id }) => id === LESSON)!]
  const made = await classIn(folder, url, count, term)
  const machines = new Machines(folder, url)
  const learners = new Learners(made, present, machines.origin)

  /** Returns the response, and how many ms it took. */
  async function asInstructor<T>(method: string, rest: string, body?: object): Promise<[T, number]> {
    const request = {
      method,
      headers: { authorization: `Bearer ${made.instructor}` },
      body: body ? JSON.stringify(body) : null,
    }
    const [address, began] = [`${await machines.origin()}/api/classes/${made.id}/${rest}`, performance.now()]
    const response = await fetch(address, request)
    const text = await response.text()
    if (!response.ok) throw new Error(`${rest} was refused: ${response.status} ${text}`)
    return [JSON.parse(text || 'null') as T, rounded(performance.now() - began)]
  }

  const times = { overview: [] as number[], grades: [] as number[] }
  async function watch(ms: number): Promise<void> {
    for (
      const until = performance.now() + ms;
      times.overview.length === 0 || performance.now() < until;
      await pause(PAGE_EVERY_MS)
    )
      for (const page of ['overview', 'grades'] as const) times[page].push((await asInstructor('GET', page))[1])
  }

  /** Returns how many ms the start took, and then the first page. */
  async function start(): Promise<[number, number]> {
    await machines.stop()
    await machines.previewChanges()
    const began = performance.now()
    await machines.start(1)
    const started = rounded(performance.now() - began)
    const [overview, ms] = await asInstructor<ClassOverview>('GET', 'overview')
    if (overview.lessons[0]!.grades.count !== count) throw new Error('the class page does not show the term')
    return [started, ms]
  }
  const peakMb = (): number =>
    Math.round(Number(/VmHWM:\s*(\d+)/.exec(fs.readFileSync(`/proc/${machines.serverId}/status`, 'utf8'))![1]) / 1024)

  try {
    // No server has seen this term, as after a restore. Every later start finds what the one before it has saved.
    const [[, uncached_ms], uncachedMb] = [await start(), peakMb()]
    const [start_ms, after_start_ms] = await start()
    const ms = minutes * 60_000
    await learners.whileDrafting(() => pause(ms * SHARE_ARRIVING))
    const arrival_p95_ms = learners.draftTimes.length === 0 ? 0 : p95(learners.draftTimes)
    await learners.whileDrafting(() =>
      Promise.all([watch(ms), learners.runCheck(ms), learners.handIn(Math.ceil(count * SHARE_HANDING_IN), ms)]),
    )
    const saves_p95_ms = p95(learners.draftTimes)
    const [policies] = await asInstructor<ClassPolicies>('GET', 'policies')
    const changes = term.map(({ id }) => ({ lesson: id, policy: { ...policies[id]!, due: policies[id]!.due! + DAY } }))
    await asInstructor('PUT', 'policies', { changes })
    const [[, after_new_dates_ms], [, all_cells_ms]] = [
      await asInstructor('GET', 'overview'),
      await asInstructor('GET', 'progress'),
    ]
    const extra = {
      learners: count,
      median_ms: times.overview.toSorted((a, b) => a - b)[times.overview.length >> 1]!,
      grades_p95_ms: p95(times.grades),
      saves_p95_ms,
      start_ms,
      after_start_ms,
      uncached_ms,
      arrival_p95_ms,
      after_new_dates_ms,
    }
    return {
      ours: [p95(times.overview)],
      peer: [],
      extra: { ...extra, all_cells_ms, server_mb: Math.max(uncachedMb, peakMb()) },
    }
  } finally {
    await machines.stop()
  }
}
