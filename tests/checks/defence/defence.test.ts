import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { drawChallenges, type DrawOptions } from '../../../src/checks/defence/draw.ts'
import { markAnswer } from '../../../src/checks/defence/mark.ts'
import { runOwnTests } from '../../../src/checks/defence/own-tests.ts'
import type { Subject } from '../../../src/checks/defence/subject.ts'
import { Survey } from '../../../src/checks/defence/survey.ts'
import { answerSchema, DEFENCE_LIMITS, scoreOf, type Answer, type Challenge } from '../../../src/contract/defence.ts'
import type { Action } from '../../../src/contract/review.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { readDefender } from '../../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../../src/node/sandbox/index.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { folder } from '../../cli/faultline.ts'
import { BOUND, FILE, LESSON, OWN, SHOP, withMistakes } from '../locate/shop.ts'

vi.setConfig({ testTimeout: 600_000 })

const made = folder(SHOP)
const { lesson } = await loadLesson(path.join(made.dir, LESSON))
const program = await readDefender()
const runtime = createProcessRuntime()
afterAll(() => {
  runtime.dispose()
  made.remove()
})

function subjectOf(text: string): Subject {
  const files = { ...lesson.start, [FILE]: text }
  return { lesson, run: runRequest(files, readLab(files).lab!, 1), runtime }
}
const subject = subjectOf(OWN)
async function draw(options: Omit<DrawOptions, 'program'>, of = subject): Promise<Challenge[]> {
  const all = []
  for await (const challenge of drawChallenges(of, { program, ...options })) all.push(challenge)
  return all
}
const get = (url: string): Action => ({
  do: 'send',
  request: { method: 'GET', url: `http://greeter:8001${url}`, headers: [], body: '' },
})
const pointsFor = async (challenge: Challenge, answer: Answer, of = subject) =>
  (await markAnswer(of, challenge, answer)).points

let drawn: Promise<Challenge[]> | undefined
const ten = () => (drawn ??= draw({ seed: 'a', count: 10 }))

describe('drawing', () => {
  it('[DF1] finds ten different challenges in a short solution, and the ones to catch come last', async () => {
    const all = await ten()
    expect(all.map(({ question }) => question.kind)).toEqual([...Array<string>(8).fill('review'), 'catch', 'catch'])
    expect(new Set(all.map(({ id }) => id)).size).toBe(10)
  })

  it('[DF1] repeats itself for a seed, and avoids what was practised', async () => {
    const first = await draw({ seed: 'b', count: 1 })
    expect(await draw({ seed: 'b', count: 1 })).toEqual(first)
    const [other] = await draw({ seed: 'b', count: 1, practised: [first[0]!.id] })
    expect(other!.id).not.toBe(first[0]!.id)
  })

  it('[DF1] has nothing to ask about the starter', async () => {
    expect(await draw({ seed: 'a', count: 5 }, subjectOf(lesson.start[FILE] as string))).toEqual([])
  })

  it.each([
    ['an unknown name', 'cost(amount)', false],
    ['a plain type error', 'cost("1" + 1)', false],
    ['a type error about None', 'cost(None)', true],
    ['a short wait that is repeated for ever', 'await wait(0.005)', false],
    ['a long one', 'await wait(5)', true],
  ])('[DF1] offers only what is plausible, and ends soon: %s', async (id, call, isOffered) => {
    const survey = new Survey(subject, {})
    await survey.addChecks(['test_bulk'])
    const wait = `import asyncio\nasync def wait(seconds):\n    while True:\n        print(await asyncio.sleep(seconds))\n`
    const source = OWN.replace('cost(quantity)', call) + wait
    const definition = { name: 'quote', kind: 'function', lines: [20, 24] as [number, number] }
    const mistake = { id, file: FILE, source, line: 24, blocks: [], isDeclaration: false, isNew: true, definition }
    expect((await survey.reproduce(mistake)) !== null).toBe(isOffered)
  })

  it('[DF3] proves each bug within the limits, by an answer that a candidate could give', async () => {
    const bugs = (await ten()).flatMap((one) =>
      one.question.kind === 'review' && one.bug ? [{ ...one, options: one.question.options }] : [],
    )
    expect(bugs.length).toBeGreaterThanOrEqual(5)
    for (const { options, ...challenge } of bugs) {
      const { symptom, proof } = challenge.bug!
      const answer = answerSchema.parse({ kind: 'bug', prediction: options.indexOf(symptom), proof })
      expect(options).toHaveLength(6)
      expect(await pointsFor(challenge, answer)).toBe(1)
    }
  })

  it('[DF2] mixes in harmless changes, which pass the checks and have as many options', async () => {
    const harmless = (await ten()).flatMap(({ question, bug }) =>
      question.kind === 'review' && !bug ? [question] : [],
    )
    expect(harmless.length).toBeGreaterThan(0)
    for (const { change, options } of harmless) {
      const request = { run: subjectOf(change.source).run, checks: lesson.checks, seeds: [7] }
      const { points } = await runtime.check(request, { result() {}, log() {} })
      expect([change.source === OWN, points, options.length]).toEqual([false, 4, 6])
    }
  })
})

describe('marking', () => {
  const change = { file: FILE, source: withMistakes(BOUND) }
  const symptom = '`GET /price` on `greeter` succeeds, but `total` in its body differs'
  const bug = {
    mistake: change,
    change,
    twin: { file: FILE, source: `${OWN}\nLATER = 1\n` },
    line: 10,
    symptom,
    proof: [],
  }
  const offers = { tokens: [], faults: [] }
  const options = ['`GET /price` on `greeter` gets 422 instead of 200', symptom]
  const review: Challenge = { id: 'x', bug, question: { kind: 'review', change, options, offers } }
  const hidden: Challenge = {
    id: 'x',
    bug,
    question: { kind: 'catch', file: FILE, name: 'cost', lines: [9, 12], template: '', offers },
  }
  const tests = (body: string): Answer => ({ kind: 'tests', source: `def test_it(lab):\n    ${body}\n` })
  const total = (quantity: number) => `lab.get("http://greeter:8001/price?quantity=${quantity}").json()["total"]`

  it('[DF5] needs both the prediction and a proof', async () => {
    const mark = (prediction: number, url: string) => pointsFor(review, { kind: 'bug', prediction, proof: [get(url)] })
    expect([
      await mark(1, '/price?quantity=10'),
      await mark(0, '/price?quantity=10'),
      await mark(1, '/price?quantity=11'),
    ]).toEqual([1, 0, 0])
  })

  it('[DF5] takes a point for approving a bug, but never goes below zero', async () => {
    const { bug: _bug, ...harmless } = review
    const marks = await Promise.all(
      [review, review, harmless].map((one) => markAnswer(subject, one, { kind: 'approve' })),
    )
    expect([marks.map(({ points }) => points), scoreOf(marks)]).toEqual([[-1, -1, 1], 0])
  })

  it('[DF5] takes a point for blocking a harmless change', async () => {
    const { bug: _bug, ...harmless } = review
    expect(await pointsFor(harmless, { kind: 'bug', prediction: 1, proof: [] })).toBe(-1)
  })

  it('[DF4] gives the point to tests that pass on the code and fail on the bug', async () => {
    const mark = (body: string) => pointsFor(hidden, tests(body))
    expect([
      await mark(`assert ${total(10)} == 80`),
      await mark(`assert ${total(11)} == 88`),
      await mark('assert False'),
    ]).toEqual([1, 0, 0])
  })

  it('[DF5] gives nothing for an endpoint that reports its own source', async () => {
    const door = '\n\n@app.get("/source")\nasync def source():\n    return {"size": len(open(__file__).read())}\n'
    const withDoor = ({ source }: { source: string }) => ({ file: FILE, source: source + door })
    const rigged = { bug: { ...bug, change: withDoor(change), twin: withDoor(bug.twin) } }
    const of = subjectOf(OWN + door)
    const size = `assert lab.get("http://greeter:8001/source").json()["size"] == ${(OWN + door).length}`
    expect((await markAnswer(of, { ...hidden, ...rigged }, tests(size))).reason).toMatch(
      /^Your tests must pass after a harmless change/,
    )
    expect(await pointsFor({ ...review, ...rigged }, { kind: 'bug', prediction: 1, proof: [get('/source')] }, of)).toBe(
      0,
    )
  })

  it('[DF4] shows tests neither files, logs nor events', async () => {
    const source = `import pathlib

def test_files(lab):
    assert [path.name for path in pathlib.Path().rglob("*.py")] == ["test_defence.py"]

def test_logs(lab):
    lab.logs("greeter")

def test_image(lab):
    from faultline.lab.wire import ask
    ask("limits", path="greeter")

def test_inside(lab):
    lab.arm("hang", to="greeter")
`
    const { passed, failed } = await runOwnTests(subject, source)
    expect([
      passed,
      failed.map(([, message]) => /see only what callers see|inject only network/.exec(message)?.[0]),
    ]).toEqual([['test_files'], ['see only what callers see', 'see only what callers see', 'inject only network']])
  })

  it('[DF4] states its limits', async () => {
    const calls = (count: number) => `def test_${count}(lab):\n    for _ in range(${count}):\n        lab.sleep(1)\n`
    const { passed, failed } = await runOwnTests(subject, calls(DEFENCE_LIMITS.calls) + calls(DEFENCE_LIMITS.calls + 1))
    expect([passed, failed]).toEqual([
      ['test_16'],
      [['test_17', expect.stringContaining('can call the lab only 16 times')]],
    ])
    expect((await runOwnTests(subject, [1, 2, 3, 4, 5].map(calls).join(''))).problem).toMatch(
      /^there are 5 tests, but the limit is 4/,
    )
    expect((await runOwnTests(subject, 'x = 1\n')).problem).toMatch(/^there are no tests/)
    expect((await runOwnTests(subject, 'def test_a(lab)\n')).problem).toMatch(/test_defence.py:1: SyntaxError/)
  })

  it('[DF4] starts from a template that passes', async () => {
    const { question } = (await ten()).at(-1)!
    const template = question.kind === 'catch' ? question.template : ''
    expect(await runOwnTests(subject, template)).toEqual({ problem: '', passed: ['test_behaviour'], failed: [] })
  })
})
