import type { Lesson } from '../../../src/contract/lesson.ts'
import { lesson as sample } from '../../page/fakes.ts'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { applyEdition } from '../../../src/course/editions/apply-edition.ts'
import { editionOf } from '../../../src/course/lesson/archive/edition-of.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import type { Files } from '../../../src/contract/files.ts'
import { readCourse } from '../../../src/course/lesson/course.ts'
import { shortName } from '../../../src/course/lesson/lesson-names.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { drawTasks, filterActiveTasks } from '../../../src/course/sitting/draw-tasks.ts'
import { MINUTE, planSitting, planWithTasks, type SittingLesson } from '../../../src/course/sitting/plan.ts'
import { computeSittingEdition, explainForbiddenCommand } from '../../../src/course/sitting/rules.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { QUIZ, read } from './quiz.ts'

const CAPSTONE = path.join(ROOT, 'lessons/08-capstone')
const exam = (await loadLesson(path.join(CAPSTONE, '04-exam'))).lesson as SittingLesson

/** By lesson, the tasks that depend on it. Before a lesson leaves the core path, give its tasks `retired`. */
const TAUGHT_BY: Record<string, string[]> = {
  errors: ['negative-quantity', 'new-app'],
  'idempotent-methods': ['reused-key', 'wish-list'],
  pagination: ['long-timeline'],
  postgresql: ['cards-service', 'order-stars', 'returns', 'wish-list'],
  tokens: ['strangers-orders', 'company-cards'],
  'http-client': ['address-checks', 'depot-downloads', 'parcel-tracking', 'premium-calls', 'quotes-service', 'wallets'],
  queues: ['gift-note', 'lost-mails'],
  'idempotent-consumer': ['two-parcels'],
  'dead-letters': ['rejected-parcels'],
  timeouts: ['hanging-supplier', 'parcel-tracking', 'quotes-service'],
  retries: ['refusal-fees', 'shaky-bank'],
  'circuit-breaker': ['instalment-outages'],
  logs: ['request-id'],
  metrics: ['order-histogram', 'refusal-metric', 'too-many-series'],
  serving: ['wild-estimates'],
  pods: ['stray-pods'],
  probes: ['slow-start'],
  rollouts: ['dropped-requests'],
}

describe('[Z14] the exam', () => {
  const sittings = Array.from({ length: 300 }, (_, seed) => drawTasks(exam.sitting, seed))

  it('has an endpoint, a service and a function or a model in every sitting, first, third and fifth', () => {
    for (const tasks of sittings) {
      expect([0, 2, 4].map((i) => tasks[i]!.kind).sort()).toEqual(['endpoint', 'function-or-model', 'service'])
      expect(tasks.filter(({ kind }) => kind)).toHaveLength(3)
    }
    for (const tasks of sittings) expect(new Set(tasks).size).toBe(8)
  })

  it('[Z17] has at most one task in Kubernetes, to save memory, and two sittings in three have one', () => {
    const counts = sittings.map(
      (tasks) => tasks.filter(({ services }) => services?.some((one) => one.inCluster)).length,
    )
    expect(Math.max(...counts)).toBe(1)
    expect(counts.filter(Boolean).length / counts.length).toBeCloseTo(2 / 3, 1)
  })

  it('[Z19] has at most two tasks that bring services', () => {
    expect(Math.max(...sittings.map((tasks) => tasks.filter(({ services }) => services).length))).toBe(2)
  })

  it('draws only tasks that the core path has taught', () => {
    const course = readCourse(ROOT)
    const core = course.lessons.filter(({ id }) => !course.further.has(id)).map(({ id }) => shortName(id))
    const drawn = filterActiveTasks(exam.sitting.tasks).map(({ name }) => name)
    expect(new Set(Object.values(TAUGHT_BY).flat())).toEqual(new Set(drawn))
    expect(Object.entries(TAUGHT_BY).filter(([lesson]) => !core.includes(lesson))).toEqual([])
  })

  it('[Z17] runs at most eight pods, whatever the candidate asks for', () => {
    const bringing = exam.sitting.tasks.filter(({ services }) => services?.some((one) => one.inCluster))
    const limits = bringing.map((task) => readLab(planWithTasks(exam, 1, [task]).files).lab!.cluster!.maxPods)
    expect(limits).toEqual([8, 8, 8])
  })

  it('[Z19] the third draw never changes', () => {
    const tasks = exam.sitting.tasks.filter(({ added = '' }) => added <= '2026-12-31')
    const names = (seed: number) => drawTasks({ ...exam.sitting, tasks }, seed).map(({ name }) => name)
    expect([1, 2].map((seed) => names(seed).join())).toMatchInlineSnapshot(`
      [
        "wish-list,refusal-metric,wild-estimates,dropped-requests,quotes-service,reused-key,two-parcels,address-checks",
        "wish-list,dropped-requests,wild-estimates,parcel-tracking,quotes-service,instalment-outages,lost-mails,negative-quantity",
      ]
    `)
  })

  it('leaves time for every task', () => {
    const { tasks, limit } = planSitting(exam, { seed: 1 })
    for (const { mailed, minutes } of tasks) expect(mailed + minutes * MINUTE).toBeLessThan(limit)
  })

  it('[Z16] draws each of its tasks, except for the retired ones', () => {
    expect(new Set(sittings.flat())).toEqual(new Set(exam.sitting.tasks.filter(({ retired }) => !retired)))
  })

  it('has at least 30 tasks, and two sittings share at most three on average', () => {
    const shared = sittings.flatMap((one, i) =>
      sittings.slice(0, i).map((other) => one.filter((task) => other.includes(task)).length),
    )
    expect(shared.reduce((sum, count) => sum + count) / shared.length).toBeLessThanOrEqual(3)
    expect(filterActiveTasks(exam.sitting.tasks).length).toBeGreaterThanOrEqual(30)
  })

  it('[Z10] [Z15] draws the same tasks and services from its archived form', async () => {
    const archived = applyEdition(sample, editionOf(exam as Lesson)) as SittingLesson
    for (const seed of [1, 2, 3]) {
      const [now, later] = [planSitting(exam, { seed }), planSitting(archived, { seed })]
      expect([computeSittingEdition(later), later.rules.services]).toEqual([
        computeSittingEdition(now),
        now.rules.services,
      ])
    }
  })

  it.each(['contracts.py', 'support.py', 'pyproject.toml'])('shares outside/%s with the practice exam', (name) => {
    const text = (lesson: string) => fs.readFileSync(path.join(CAPSTONE, lesson, 'start/outside', name), 'utf8')
    expect(text('03-practice-exam')).toBe(text('04-exam'))
  })
})

const always = (kinds: string): Files => ({
  'lesson.md': (QUIZ['lesson.md'] as string).replace('tasks: 2,', `tasks: 2, always: [${kinds}],`),
})
const ofKind = (task: string, kind: string): Files => ({
  [`tasks/${task}/task.yaml`]: `${QUIZ[`tasks/${task}/task.yaml`] as string}kind: ${kind}\n`,
})
const quizWith = async (files: Files) => (await read({ ...QUIZ, ...files })).lesson as SittingLesson

describe('[Z14] kinds', () => {
  it('a seed draws what it drew in every release', async () => {
    const lesson = await quizWith({ ...always('long'), ...ofKind('hello', 'long'), ...ofKind('hi', 'long') })
    const names = (seed: number) => planSitting(lesson, { seed }).tasks.map(({ name }) => name)
    expect([0, 1, 2, 3, 4, 5, 6, 7].map((seed) => names(seed).join()).join(' ')).toMatchInlineSnapshot(
      `"hi,bye hello,bye hello,bye hello,bye hello,bye hi,bye hi,bye hello,bye"`,
    )
  })

  it.each([
    [always('long'), 'lesson.md', 'no task is of the kind long'],
    [ofKind('hi', 'long'), 'tasks/hi/task.yaml', 'the lesson does not ask for the kind long'],
    [
      { ...always('a, b, c'), ...ofKind('hello', 'a'), ...ofKind('hi', 'b'), ...ofKind('bye', 'c') },
      'lesson.md',
      'there are more kinds than a sitting has tasks',
    ],
    [
      { ...always('a'), ...ofKind('hello', 'a'), ...ofKind('hi', 'a'), ...ofKind('bye', 'a') },
      'lesson.md',
      'a sitting needs 1 task without a kind, and tasks/ has 0',
    ],
  ])('tells an author about mistake %#', async (files, file, message) => {
    expect((await read({ ...QUIZ, ...files })).problems).toMatchObject([{ file, message }])
  })
})

describe('[Z15] a task that brings a service', () => {
  const start = (entry = '{build: ./news, command: python main.py}', anchor = 'services:') =>
    `--- a/compose.yaml\n+++ b/compose.yaml\n@@\n ${anchor}\n+  news: ${entry}\n--- /dev/null\n+++ b/news/main.py\n@@\n+pass\n`

  it('makes it the candidate’s own, in the sittings that have the task', async () => {
    const lesson = await quizWith({ 'tasks/hi/start.diff': start() })
    const planFor = (task: string) =>
      planWithTasks(
        lesson,
        1,
        lesson.sitting.tasks.filter(({ name }) => name === task),
      )
    const mayDeploy = (task: string, file: string) =>
      explainForbiddenCommand({ type: 'restart', process: 'news', files: { [file]: '' } }, planFor(task)) === ''
    const running = (task: string) => readLab(planFor(task).files).lab!.services.map(({ name }) => name)
    expect([running('hi').includes('news'), running('bye').includes('news')]).toEqual([true, false])
    expect([mayDeploy('hi', 'news/main.py'), mayDeploy('bye', 'news/main.py')]).toEqual([true, false])
    expect([mayDeploy('hi', 'compose.yaml'), mayDeploy('hi', 'news/Dockerfile')]).toEqual([false, false])
  })

  it.each([
    [{ 'tasks/hi/start.diff': start(undefined, 'volumes:') }, 'this diff does not apply'],
    [{ 'tasks/hi/start.diff': start('{build: ./news, ports: 7}') }, 'compose.yaml has an error'],
    [{ 'tasks/hi/start.diff': start(), 'tasks/bye/start.diff': start() }, 'both add the service news'],
  ])('tells an author about mistake %#', async (files, words) => {
    expect((await read({ ...QUIZ, ...files })).problems[0]!.message).toContain(words)
  })
})
