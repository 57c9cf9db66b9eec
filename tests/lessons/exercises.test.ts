import fs from 'node:fs'
import path from 'node:path'
import { expect, it, vi } from 'vitest'
import type { LabEvent } from '../../src/contract/events.ts'
import type { Lesson } from '../../src/contract/lesson.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { PACKAGE_LOCK } from '../../src/contract/packages.ts'
import { loadLesson, loadWorld } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { slug } from '../../src/course/lesson/slug.ts'
import { tryOut } from '../../src/page/lab/stores/trial-run.ts'
import { metConditions } from '../../src/views/reducers/index.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { grade, type GradeOptions } from '../checks/grade/harness.ts'
import { fakeRuntime } from '../page/fake-runtime.ts'
import { editedText, parseLine } from './walk-line.ts'
import { WALKS } from './walks.ts'

vi.setConfig({ testTimeout: 300_000 })

type Texts = Record<string, string>

/** A program that performs the lines of a walk in a lab. */
const WALKER = `import json


def test_walk(lab):
    faults, requests, lines = json.loads(WALK)
    active = {}
    for verb, name, files in lines:
        if verb in ("kubectl", "failing"):
            result = lab.kubectl(name, files=files, check=verb == "kubectl")
            assert verb == "kubectl" or not result.ok, f"kubectl {name} did not fail"
        elif verb == "send":
            lab.burst(**requests[name])
        elif verb in ("begin", "probe"):
            lab.burst(**{**requests[name], "timeout": 0.01})
        elif verb == "inject":
            active[name] = lab.arm(**faults[name])
        elif verb == "clear":
            active.pop(name).clear()
        elif verb == "crash":
            lab.crash(name)
        elif verb == "stop":
            lab.stop(name)
        elif verb == "restart":
            lab.restart(name)
            lab.wait_ready(name)
        else:
            lab.sleep(float(name))
    raise AssertionError("walked")
`

/** Each line for the program, with the files that have been edited before it. */
function withEdits(lines: string[], files: Texts, solution: Texts): [string, string, Texts][] {
  const edited: Texts = {}
  return lines.map(parseLine).flatMap((line) => {
    if (line.verb !== 'edit') return [[line.verb, line.name.replace(/^kubectl /, ''), { ...edited }]]
    edited[line.name] = editedText(line, edited[line.name] ?? files[line.name], solution[line.name])
    return []
  })
}

/** What a lesson has besides its files: its outside world, and the packages of its lock or of a pack. */
async function surroundingsOf({ id, start }: Lesson): Promise<GradeOptions> {
  const folder = path.join(ROOT, 'lessons', id)
  const asksForPack = Object.values(start).some((file) => typeof file === 'string' && file.includes('pyjwt[crypto]'))
  const hasPackages = asksForPack || fs.existsSync(path.join(folder, PACKAGE_LOCK))
  return { world: (await loadWorld(folder)) ?? undefined, packagesIn: hasPackages ? folder : undefined }
}

async function walk(lesson: Lesson, files: Texts, lines: string[]): Promise<LabEvent[]> {
  const { faults, requests, solution } = lesson
  if (lines.length === 0) return []
  const plan = [
    Object.fromEntries(
      faults.map(({ name, spec, scope: { from, to } }) => [
        slug(name),
        { ...spec, ...(from ? { from_: from } : {}), ...(to ? { to } : {}) },
      ]),
    ),
    Object.fromEntries(
      requests.map(({ name, method, url, headers, body, times = 1 }) => [
        slug(name),
        { method, url, headers: Object.fromEntries(headers), body, times },
      ]),
    ),
    withEdits(lines, files, solution as Texts),
  ]
  const { results, error, logs } = await grade(
    files,
    {
      'checks/test_walk.py': WALKER.replace('WALK)', () => `${JSON.stringify(JSON.stringify(plan))})`),
    },
    await surroundingsOf(lesson),
  )
  expect(error).toBe('')
  expect(results[0]!.message).toMatch(/walked$/)
  return [...logs.values()].flat()
}

async function predicted(lesson: Lesson, files: Texts): Promise<number[]> {
  const happened: number[] = []
  for (const { faults, requests, choices } of lesson.predictions ?? []) {
    const saved = <T extends { name: string }>(names: string[], all: T[]): T[] =>
      all.filter(({ name }) => names.includes(name))
    const { events } = await tryOut(
      {
        faults: saved(faults, lesson.faults),
        requests: saved(requests, lesson.requests).sort((a, b) => requests.indexOf(a.name) - requests.indexOf(b.name)),
      },
      lesson,
      files,
      {
        runtime: fakeRuntime({
          async check({ run, checks }, listener) {
            const graded = await grade(run.files as Texts, checks as Texts, await surroundingsOf(lesson))
            for (const [id, log] of graded.logs) listener.log(id.split('@')[0]!, run.seed, log)
            return graded
          },
        }),
        readLab: (read) => readLab(read),
        loadWorld: async () => undefined,
        newId: () => 'trial',
        timers: { after: () => () => {} },
      },
    )
    happened.push(
      choices.findIndex(({ when }) => {
        const reducer = metConditions(when)
        return reducer.apply(reducer.create(), events).met.size === when.length
      }),
    )
  }
  return happened
}

for (const [id, { start, solution, predictions = [] }] of Object.entries(WALKS)) {
  it(`[D1] [D3] ${id}: whoever does what the text says gets each exercise ticked, and each prediction has an answer`, async () => {
    const { lesson, problems } = await loadLesson(path.join(ROOT, 'lessons', id))
    expect(problems).toEqual([])
    const [given, solved] = [buildStarterFiles(lesson), overlay(lesson.start, lesson.solution)] as [Texts, Texts]

    const all = lesson.steps!.flatMap(({ title, when }) => when.map((condition) => ({ title, condition })))
    const conditions = all.map(({ condition }) => condition)
    const met = new Set<number>()
    for (const events of [await walk(lesson, given, start), await walk(lesson, solved, solution)]) {
      const reducer = metConditions(conditions)
      for (const i of reducer.apply(reducer.create(), events).met) met.add(i)
    }
    // The log alone cannot meet conditions on files and checks.
    const open = all.filter(({ condition }, i) => !met.has(i) && condition.on !== 'file' && condition.on !== 'check')
    expect(open).toEqual([])

    expect([await predicted(lesson, given), await predicted(lesson, solved)]).toEqual([
      predictions.map(([first]) => first),
      predictions.map(([, then]) => then),
    ])
  })
}
