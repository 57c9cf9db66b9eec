import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { applyEdition } from '../../src/course/editions/apply-edition.ts'
import { prepareSittingReplay } from '../../src/grading/replay-sitting.ts'
import { NO_REPORT, SITTING_FILE, type Hunk } from '../../src/contract/sitting.ts'
import { SECOND } from '../../src/lib/time.ts'
import { newRunId } from '../../src/runtime/run-request.ts'
import { createProcessRuntime } from '../../src/node/sandbox/index.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { applyHunks } from '../../src/course/diff/apply-diff.ts'
import {
  planSitting,
  planWithTasks,
  toTimedCommand,
  withValues,
  type Plan,
  type SittingLesson,
} from '../../src/course/sitting/plan.ts'
import { buildCandidateCommands, playSitting } from '../../src/course/sitting/play.ts'
import { scoreSitting } from '../../src/course/sitting/score.ts'
import { computeSittingEnd } from '../../src/course/sitting/ending.ts'
import { computeSittingEdition } from '../../src/course/sitting/rules.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { recordOf } from '../course/sitting/quiz.ts'

const EXAMS = ['lessons/08-capstone/03-practice-exam', 'lessons/08-capstone/04-exam']

const [practice, exam] = (await Promise.all(
  EXAMS.map(async (folder) => (await loadLesson(path.join(ROOT, folder))).lesson),
)) as SittingLesson[] as [SittingLesson, SittingLesson]
const runtime = createProcessRuntime()
afterAll(() => runtime.dispose())

/** The exam with a mail every ten seconds. */
const hurried = (seed: number): Plan => planSitting({ ...exam, sitting: { ...exam.sitting, every: 1 / 6 } }, { seed })

const stageOf = ({ files }: Plan) => ({ runtime, lab: readLab(files).lab!, newId: newRunId })

async function sit(plan: Plan, hunks: Hunk[]) {
  const handedIn = plan.tasks.at(-1)!.mailed + 2 * SECOND
  const log = await playSitting(
    plan,
    buildCandidateCommands(plan, [{ t: handedIn - SECOND, hunks }]),
    computeSittingEnd(handedIn),
    stageOf(plan),
  )
  return scoreSitting(plan, log, { handedIn, report: NO_REPORT })
}

it('[Z7] whoever has learnt the practice exam by heart does not pass the exam', { timeout: 600_000 }, async () => {
  const plan = hurried(2)
  const learnt = planWithTasks(practice, 1, practice.sitting.tasks)
  const solved = applyHunks(
    learnt.platform,
    learnt.tasks.flatMap(({ deploy, solution }) => [...deploy, ...solution]),
  )
  const changed = new Set(learnt.tasks.flatMap(({ solution }) => solution.map((hunk) => hunk.path)))
  const { passed, points, pointsMax } = await sit(
    plan,
    [...changed].map((file) => ({ path: file, before: null, after: solved[file] as string })),
  )
  expect([passed, points < pointsMax / 2]).toEqual([false, true])
})

it('[Z7] whoever does every task and turns the mails off does not pass', { timeout: 600_000 }, async () => {
  const plan = hurried(3)
  const off = { path: 'mails/main.py', before: null, after: 'from fastapi import FastAPI\n\napp = FastAPI()\n' }
  const { passed, marks } = await sit(plan, [...plan.tasks.flatMap(({ solution }) => solution), off])
  expect([passed, marks.find(({ id }) => id === 'promises')!.moments.at(-1)!.words]).toEqual([
    false,
    expect.stringContaining('has no mail'),
  ])
})

it('[Z15] a restart shows whether a new service keeps what it has stored', { timeout: 600_000 }, async () => {
  const plan = planWithTasks(
    exam,
    1,
    exam.sitting.tasks.filter(({ name }) => name === 'cards-service'),
  )
  const { mailed, solution } = plan.tasks[0]!
  const restart = toTimedCommand(mailed + 30 * SECOND, { type: 'restart', process: 'cards' })
  const complaints = async (hunks: Hunk[]): Promise<string[]> => {
    const commands = [...buildCandidateCommands(plan, [{ t: mailed - 5 * SECOND, hunks }]), restart]
    const { seen } = await playSitting(plan, commands, restart.t + 40 * SECOND, stageOf(plan))
    return seen.filter(({ t, ok }) => t > restart.t && !ok).map(({ message }) => message)
  }
  const line = '        await run(TABLE)\n'
  const drop = {
    path: 'cards/main.py',
    before: line,
    after: `        await run("DROP TABLE IF EXISTS gift_cards")\n${line}`,
  }
  expect(await complaints(solution)).toEqual([])
  expect(await complaints([...solution, drop])).toEqual([expect.stringContaining('is lost')])
})

it('[Z10] a drill from before the tasks on deploying still earns its points', { timeout: 600_000 }, async () => {
  const dir = path.join(ROOT, 'lessons/08-capstone/01-incident-drill')
  const loaded = await loadLesson(dir)
  const drill = loaded.lesson as SittingLesson
  const edition = loaded.earlier!.find((one) => one.id === 'ecc6acaa589b9e49')!
  const earlier = applyEdition(loaded.lesson, edition) as SittingLesson
  const plan = Array.from({ length: 50 }, (_, seed) => planSitting(earlier, { seed })).find(
    (then) => computeSittingEdition(then) !== computeSittingEdition(planSitting(drill, then)),
  )!
  const { name, mailed, drawn } = plan.tasks[0]!
  const { solution, report } = withValues(
    drill.sitting.tasks.find((task) => task.name === name)!,
    drawn,
  )
  const commands = buildCandidateCommands(plan, [{ t: mailed, hunks: solution }])
  const versions = { course: 'earlier', faultline: '1.0.0', edition: edition.id }
  const record = recordOf(plan, { commands, handedIn: mailed + SECOND, report: report!, versions }, drill.id)
  const replay = await prepareSittingReplay({ ...loaded, world: null }, { [SITTING_FILE]: JSON.stringify(record) })
  expect(await replay(runtime)).toMatchObject({ passed: true, points: 11 })
})
