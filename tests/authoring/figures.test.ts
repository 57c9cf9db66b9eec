import path from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { drawFigure, planFigures } from '../../src/authoring/figures/draw-figure.ts'
import { requestRun } from '../../src/authoring/request-run.ts'
import { checkText } from '../../src/authoring/text/check-text.ts'
import { HeldRun } from '../../src/authoring/text/held-run.ts'
import type { DrawnFigure, FigurePanel } from '../../src/contract/figure.ts'
import { applyEdits } from '../../src/contract/files.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { lessonHostOnDisk } from '../../src/node/authoring/lesson-host.ts'
import { resultCache } from '../../src/node/authoring/result-cache.ts'
import { SandboxPool } from '../../src/node/sandbox/pool.ts'
import { siteCourse } from '../../src/publish/site/course.ts'
import { withFigures } from '../../src/school/lessons/with-figures.ts'
import { describeDrawing } from '../../src/views/figures/describe.ts'
import { course } from '../cli/course.ts'
import { folder } from '../cli/faultline.ts'
import { COMPARISON, figure, figuredLesson, SOLVED_LINE } from './figured-lesson.ts'

const pool = new SandboxPool(1)
afterAll(() => pool.dispose())

async function open(files: Record<string, string>) {
  const { dir, remove } = folder(course(files))
  onTestFinished(remove)
  const place = { folder: path.join(dir, 'lessons/01-part/01-hello') }
  const loaded = await loadLesson(place.folder)
  expect(loaded.problems).toEqual([])
  return { dir, loaded, host: lessonHostOnDisk(place, null, pool) }
}

async function draw(block: string) {
  const { host, loaded } = await open(figuredLesson(block))
  const outcome = await drawFigure(host, loaded.lesson, planFigures(loaded)[0]!)
  if ('mistake' in outcome) throw new Error(outcome.mistake.message)
  return { host, loaded, panels: outcome.panels }
}

const summaryOf = ({ drawing }: FigurePanel): string => describeDrawing(drawing, 100).summary

it('[D91] [D94] draws each version from its own run, and says its numbers', async () => {
  const { panels } = await draw(COMPARISON)
  expect(panels.map(summaryOf)).toEqual([
    expect.stringMatching(/^GET \/hello at greeter: 3 × 200, in 20\d ms to 60\d ms\.$/),
    expect.stringMatching(/^GET \/hello at greeter: 3 × 200, in 20\d ms\.$/),
  ])
  expect(panels.map(({ hasSolution }) => hasSolution)).toEqual([false, true])
})

it('[D91] leaves out what comes before, and marks faults and crashes', async () => {
  const acts = 'do: inject broken; send three-at-once; clear; crash greeter; send three-at-once'
  const { panels } = await draw(figure('Failures', 'view: calls to greeter', 'before: send three-at-once', acts))
  expect(summaryOf(panels[0]!)).toMatch(
    /^6 calls to greeter: 3 × 503, 3 × \D+\. .* “Broken” is active from 0 ms to 1\.\d+ s\. At 1\.\d+ s: greeter crashes\.$/,
  )
})

it('[D91] a sequence has an arrow for each request and each response, in order', async () => {
  const { panels } = await draw(figure('In turn', 'view: sequence', 'do: send three-at-once'))
  expect(describeDrawing(panels[0]!.drawing, 1).rows.map((row) => row.slice(1).join(' '))).toEqual([
    ...Array.from({ length: 3 }, () => 'you greeter GET /hello'),
    ...Array.from({ length: 3 }, () => 'greeter you 200'),
  ])
})

it('[D91] `here` is the code after the coding steps above the figure', async () => {
  const here = figure('Here', 'view: trace', 'do: send three-at-once')
  const step = '::: exercise Await\nwhen: check test_status passes\n\nAwait it.\n:::\n'
  const { loaded } = await open(figuredLesson(here, step, here))
  const codes = planFigures(loaded).map(({ versions }) => String(versions[0]!.files['greeter/main.py']))
  expect(codes.map((code) => code.includes(SOLVED_LINE))).toEqual([false, true])
})

it('[D93] a panel’s link replays the run that it shows', async () => {
  const { host, loaded, panels } = await draw(COMPARISON)
  const { edits, commands, until } = panels[1]!.run!
  const request = await requestRun(host, loaded.lesson, applyEdits(loaded.lesson.start, edits))
  const events = await host.inSandbox(async (runtime) => {
    const stage = new HeldRun(runtime, async () => ({ ...request, commands }), null)
    await stage.start(request.files)
    await stage.pass(until)
    await stage.stop()
    return stage.events
  })
  const ends = events.filter(({ kind }) => kind === 'http.response').map(({ t }) => (t - commands[0]!.t) / 1e6)
  expect(ends).toHaveLength(3)
  expect(Math.max(...ends)).toBeCloseTo(panels[1]!.drawing.length, 1)
})

it('[D92] runs again only the version whose files have changed', async () => {
  const results = folder({})
  onTestFinished(results.remove)
  const runsOf = async (files: Record<string, string>, engine = 'one'): Promise<number> => {
    const { host, loaded } = await open(files)
    let runs = 0
    const counting: typeof host = { ...host, inSandbox: (task) => (runs++, host.inSandbox(task)) }
    await drawFigure(counting, loaded.lesson, planFigures(loaded)[0]!, resultCache(results.dir, engine))
    return runs
  }
  const files = figuredLesson(COMPARISON)
  expect(await runsOf(files)).toBe(2)
  expect(await runsOf(figuredLesson('Words.\n', COMPARISON.replace('greetings', 'hellos')))).toBe(0)
  expect(await runsOf({ ...files, 'solution/greeter/main.py': `${files['solution/greeter/main.py']}# more\n` })).toBe(1)
  expect(await runsOf(files, 'two')).toBe(2)
})

it('[D92] the check of the text reports a figure that is empty, too full or fails, with its line', async () => {
  const files = figuredLesson(
    figure('Empty', 'view: backlog of mails', 'do: send three-at-once'),
    figure('Full', 'view: sequence', 'do: send three-at-once 5 times'),
    figure('Failing', 'view: trace', 'code: solution', 'do: send three-at-once'),
  )
  const { host, loaded } = await open({ ...files, 'solution/greeter/main.py': 'raise RuntimeError("broken")\n' })
  const at = (title: string): string =>
    `lesson.md:${files['lesson.md']!.split('\n').indexOf(`::: figure ${title}`) + 1}: this figure`
  expect(await Promise.all(checkText(host, loaded).reports)).toMatchObject([
    { name: 'figure 1', ok: false, problems: [expect.stringContaining(`${at('Empty')} draws nothing`)] },
    { name: 'figure 2', ok: false, problems: [expect.stringContaining(`${at('Full')} has 30 arrows`)] },
    { name: 'figure 3', ok: false, problems: [expect.stringContaining(`${at('Failing')}'s run failed: greeter did`)] },
  ])
})

const replayable = (drawn: DrawnFigure): boolean[] => ('panels' in drawn ? drawn.panels.map(({ run }) => !!run) : [])

it('[D92] [D93] a site has a file for each figure, with no code of a solution that it withholds', async () => {
  const { dir, loaded } = await open(figuredLesson(COMPARISON))
  const name = `lessons/01-part/01-hello/figures/${planFigures(loaded)[0]!.id}.json`
  const fileIn = async (solutions: boolean) =>
    String((await siteCourse(dir, { solutions, drawsFigures: true })).files.get(name))
  const [whole, hidden] = [await fileIn(true), await fileIn(false)]
  expect([whole, hidden].map((text) => replayable(JSON.parse(text) as DrawnFigure))).toEqual([
    [true, true],
    [true, false],
  ])
  expect([whole, hidden].map((text) => text.includes(SOLVED_LINE))).toEqual([true, false])
})

it('[D95] a class’s lesson carries its figures, but not the solution’s code', async () => {
  const { host, loaded } = await open(figuredLesson(COMPARISON))
  const { figures } = await withFigures(loaded.lesson, loaded, host)
  expect(Object.values(figures!).map(replayable)).toEqual([[true, false]])
  expect(JSON.stringify(figures)).not.toContain(SOLVED_LINE)
})
