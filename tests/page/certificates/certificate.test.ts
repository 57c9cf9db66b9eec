import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import type { CheckResult, Verdict } from '../../../src/contract/grade.ts'
import type { Lesson, LessonInEdition } from '../../../src/contract/lesson.ts'
import type { SandboxRuntime } from '../../../src/contract/runtime.ts'
import type { SittingRecord } from '../../../src/contract/sitting.ts'
import {
  withFingerprint,
  type Covers,
  type Evidence,
  type Work,
} from '../../../src/course/certify/self-study/evidence.ts'
import { readCertificate, writeCertificate } from '../../../src/course/certify/self-study/file.ts'
import { toLessonCard } from '../../../src/course/lesson/page-modules.ts'
import { MINUTE, planSitting, toTimedCommand } from '../../../src/course/sitting/plan.ts'
import { hashLessonId } from '../../../src/page/school/platform/adapters/resume-data.ts'
import { readStoredResults } from '../../../src/page/school/platform/adapters/results.ts'
import {
  chooseAwardEdition,
  isEarned,
  findUnmetRequirements,
  printedName,
} from '../../../src/page/certificates/stores/awards.ts'
import { loadExhibit } from '../../../src/page/certificates/stores/exhibit.ts'
import { computeOverallOutcome, secondsLeft } from '../../../src/page/certificates/stores/verification.ts'
import { capturePassedWork } from '../../../src/page/lab/stores/completed-work.ts'
import { noteDefence } from '../../../src/page/practice/defence/stores/defence-results.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { isComplete } from '../../../src/page/shared/stores/progress/progress.ts'
import { deriveSplitPasses } from '../../../src/page/shared/stores/progress/split-lesson-passes.ts'
import { listChanges } from '../../../src/course/diff/line-diff.ts'
import { GROWN_QUIZ, quiz, recordOf } from '../../course/sitting/quiz.ts'
import { fakeBrowser, lesson as sample } from '../fakes.ts'

const VERSIONS = { faultline: '0.1.0+aaaa', course: 'cccc' }

/** Each variant wants its own word in word.txt. */
const variant = (id: string, word: string): Lesson => ({
  ...sample,
  id,
  edition: `${id} ${word}`,
  points: 2,
  guards: [],
  start: { 'word.txt': `# say ${word}\n` },
  solution: { 'word.txt': word },
  checks: { 'checks/test_word.py': word },
})
const LESSONS: Record<string, Lesson[]> = {
  'p/a': [variant('p/a', 'tea'), variant('p/a', 'coffee')],
  'p/b': [variant('p/b', 'milk')],
}

function verdictFor(passed: boolean): Verdict {
  const result = { id: 'test_word', title: 'It says the word', seed: 1, points: 2, message: 'no', hash: 'another log' }
  const results = [{ ...result, outcome: passed ? 'passed' : 'failed' } as CheckResult]
  return { results, points: passed ? 2 : 0, pointsMax: 2, error: '' }
}

/** A site whose sandbox compares the word with the check. */
async function site(lessons = LESSONS, earlier: LessonInEdition[] = []) {
  const browser = fakeBrowser()
  const check = vi.fn<SandboxRuntime['check']>(async ({ run, checks }) =>
    verdictFor(run.files['word.txt'] === checks['checks/test_word.py']),
  )
  const dispose = vi.fn<() => void>()
  const { ports } = browser.tab()
  const stores = createStores(
    {
      title: 'Words',
      cards: Object.values(lessons).map(([one]) => toLessonCard(one!)),
      loadLesson: async () => sample,
    },
    {
      ...ports,
      versions: VERSIONS,
      readLab: () => ports.readLab(sample.start),
      earlierEditions: async ({ id }) => earlier.filter((one) => one.id === id),
      verifier: {
        loadLesson: async (id, choose) => lessons[id]![await choose(lessons[id]!)]!,
        newSandbox: () => ({ ...ports.runtime, check, dispose }),
      },
    },
  )
  const certificates = await stores.certificates()
  const pass = (lesson: Lesson, files = lesson.solution) =>
    stores.progress
      .getState()
      .record(lesson.id, verdictFor(true), () => capturePassedWork(lesson, files, verdictFor(true), ports))
  const evidence = (award = 0): Evidence =>
    certificates.evidenceOf(certificates.awards[award]!, stores.progress.getState().byLesson, {
      name: 'Learner One',
      site: 'https://school.example/',
    })
  return { browser, stores, certificates, check, dispose, pass, evidence }
}

async function earned(): Promise<Evidence> {
  const { pass, evidence } = await site()
  await pass(LESSONS['p/a']![1]!)
  await pass(LESSONS['p/b']![0]!)
  return evidence()
}

async function verdictOn(evidence: Evidence, lessons = LESSONS, earlier: LessonInEdition[] = []): Promise<string> {
  const verification = await (await site(lessons, earlier)).certificates.verify(evidence)
  await verification.getState().grade()
  const { objection, rows } = verification.getState()
  return `${computeOverallOutcome(verification.getState())}: ${(objection ?? rows[0]!.result)?.reason}`
}

const withWork = (evidence: Evidence, change: Partial<Work>): Evidence => ({
  ...evidence,
  lessons: [{ ...evidence.lessons[0]!, ...change }, ...evidence.lessons.slice(1)],
})

it('[G81] work of release 1.1 with an edit that did not count is confirmed after its lesson opens the whole service', async () => {
  const given = variant('p/a', 'tea')
  const { edition: _unnamed, ...lesson } = { ...given, start: { ...given.start, 'helper.txt': 'given' } }
  const before = await site({ 'p/a': [lesson] })
  await before.pass(lesson, { 'word.txt': 'tea', 'helper.txt': 'broken' })
  const after = await site({ 'p/a': [{ ...lesson, editable: ['helper.txt'] }] })
  after.check.mockImplementation(async ({ run }) => verdictFor(run.files['helper.txt'] === 'given'))
  const verification = await after.certificates.verify(before.evidence())
  await verification.getState().grade()
  expect(computeOverallOutcome(verification.getState())).toBe('confirmed')
})

it('[A13] takes every lesson, with the work that passed', async () => {
  const { stores, certificates, pass } = await site()
  const award = certificates.awards[0]!
  const byLesson = () => stores.progress.getState().byLesson
  await stores.progress.getState().record('p/a', verdictFor(true))
  expect(findUnmetRequirements(award, byLesson())).toMatchObject({
    unfinished: [{ id: 'p/b' }],
    withoutWork: [{ id: 'p/a' }],
  })
  await pass(LESSONS['p/b']![0]!)
  expect(isEarned(award, byLesson())).toBe(false)
  await pass(variant('p/a', 'a word of an earlier edition'))
  expect(isEarned(award, byLesson())).toBe(true)
  expect(await certificates.changedSince(award, byLesson())).toMatchObject([{ id: 'p/a' }])
  expect(printedName('  Learner\n\u202eOne ')).toBe('Learner One')
})

it.each(['with its work', 'without its work'])(
  '[A13] passing again repairs a pass from when the lesson had more points, stored %s',
  async (stored) => {
    const { browser, stores, pass, evidence } = await site()
    const earlier = variant('p/a', 'a word of an earlier edition')
    const work = await capturePassedWork(earlier, earlier.solution, verdictFor(true), browser.tab().ports)
    const result = { lessonId: 'p/a', passed: ['test_word'], total: 1, points: 5, pointsMax: 5 }
    const restore = () => stores.progress.getState().merge([stored === 'with its work' ? { ...result, work } : result])
    await restore()
    for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
    expect(await verdictOn(evidence())).toMatch(/^confirmed/)
    await restore()
    expect(await verdictOn(evidence())).toMatch(/^confirmed/)
  },
)

const GROWN = { ...LESSONS, 'p/c': [{ ...variant('p/c', 'sugar'), added: '2026-12-27' }] }

it('[A18] whoever finished the course before it grew keeps the certificate, even after checking again', async () => {
  const before = await site()
  const after = await site(GROWN)
  for (const [lesson] of Object.values(LESSONS)) await before.pass(lesson!)
  await after.stores.progress.getState().merge(Object.values(before.stores.progress.getState().byLesson))
  await after.pass(LESSONS['p/b']![0]!)
  const due = () => chooseAwardEdition(after.certificates.awards[0]!, after.stores.progress.getState().byLesson)
  expect(due().cards.map(({ id }) => id)).toEqual(['p/a', 'p/b'])
  expect(await verdictOn(before.evidence(), GROWN)).toMatch(/^confirmed/)
  await after.pass(GROWN['p/c'][0]!)
  expect(due().cards).toHaveLength(3)
})

it('[A18] whoever finishes it afterwards needs the new lesson', async () => {
  const { stores, certificates, pass } = await site(GROWN)
  for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
  const { byLesson } = stores.progress.getState()
  expect(
    findUnmetRequirements(chooseAwardEdition(certificates.awards[0]!, byLesson), byLesson).unfinished,
  ).toMatchObject([{ id: 'p/c' }])
})

describe('[D24] a lesson that was split', () => {
  const checks = { 'checks/test_word.py': 'milk', 'checks/test_more.py': 'def test_more(lab): ...' }
  const whole = { ...variant('p/b', 'milk'), checks }
  const second = { ...variant('p/c', 'sugar'), added: '2026-12-31', splitFrom: 'p/b', movedCheck: 'test_more' }
  const SPLIT = { ...LESSONS, 'p/c': [second] }

  /** A browser that had stored a pass of the whole lesson before the site was updated. */
  async function updated() {
    const after = await site(SPLIT, [whole])
    const work = await capturePassedWork(whole, whole.solution, verdictFor(true), after.browser.tab().ports)
    const pass = {
      lessonId: 'p/b',
      passed: ['checks/test_more.py::test_more'],
      total: 1,
      points: 2,
      pointsMax: 2,
      work,
    }
    return { ...after, old: pass, byLesson: () => after.stores.progress.getState().byLesson }
  }

  it('is passed in both halves by whoever passed the whole, even after they pass the first again', async () => {
    const { browser, stores, old, pass } = await updated()
    await browser.tab().ports.progress.update(old.lessonId, () => old)
    await stores.progress.getState().load()
    await pass(LESSONS['p/b']![0]!)
    const stored = await browser.tab().ports.progress.load()
    expect(stored.filter(isComplete).map(({ lessonId }) => lessonId)).toEqual(['p/b', 'p/c'])
  })

  it('keeps the points of the whole for whoever passes the first half again', async () => {
    const { stores, old, pass, evidence } = await updated()
    await stores.progress.getState().merge([{ ...old, points: 4, pointsMax: 4 }])
    for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
    expect(evidence().lessons.map(({ points }) => points)).toEqual([2, 4, 0])
  })

  it('is not passed in its second half by a pass of the first, or by a part of the whole', async () => {
    const { stores, old, pass, byLesson } = await updated()
    await stores.progress.getState().merge([{ ...old, total: 2 }])
    await pass(LESSONS['p/b']![0]!)
    await stores.progress.getState().load()
    expect(Object.keys(byLesson())).toEqual(['p/b'])
  })

  it('is passed in both halves by a learning platform’s result, which names no checks', () => {
    const cards = Object.values(SPLIT).map(([one]) => toLessonCard(one!))
    const halvesFor = (points: number) => {
      const results = new Map([[hashLessonId('p/b'), { passed: 2, total: 2, points, pointsMax: points }]])
      return deriveSplitPasses(readStoredResults({ results } as never, cards)[0]!, cards).length
    }
    expect([halvesFor(5), halvesFor(2)]).toEqual([1, 0])
  })

  it('is confirmed by the checks of the whole, and its points count once', async () => {
    const { stores, old, pass, evidence } = await updated()
    await stores.progress.getState().merge([old])
    await pass(LESSONS['p/a']![0]!)
    const saved = evidence()
    expect(saved.lessons.map(({ points }) => points)).toEqual([2, 2, 0])
    expect(await verdictOn(saved, SPLIT, [whole])).toMatch(/^confirmed/)
    // An edition of the first half alone says nothing about the second.
    const half = variant('p/b', 'cream')
    const { version, edits } = await capturePassedWork(half, half.solution, verdictFor(true), fakeBrowser().tab().ports)
    const forged = { ...saved, lessons: saved.lessons.with(2, { ...saved.lessons[2]!, version, edits }) }
    expect(await verdictOn(forged, SPLIT, [half, whole])).not.toMatch(/^confirmed/)
  })

  describe('and whose second half was split again', () => {
    const third = { ...variant('p/d', 'honey'), added: '2027-01-03', splitFrom: 'p/c', movedCheck: 'test_last' }
    const TWICE = { ...SPLIT, 'p/d': [third] }
    const original = { ...whole, checks: { ...checks, 'checks/test_last.py': 'def test_last(lab): ...' } }

    it('is passed and confirmed in all three parts by whoever passed the original', async () => {
      const { browser, stores, pass, evidence } = await site(TWICE, [original])
      const work = await capturePassedWork(original, original.solution, verdictFor(true), browser.tab().ports)
      const passed = ['checks/test_more.py::test_more', 'checks/test_last.py::test_last']
      await stores.progress.getState().merge([{ lessonId: 'p/b', passed, total: 2, points: 2, pointsMax: 2, work }])
      await pass(LESSONS['p/a']![0]!)
      expect(evidence().lessons.map(({ points }) => points)).toEqual([2, 2, 0, 0])
      expect(await verdictOn(evidence(), TWICE, [original])).toMatch(/^confirmed/)
    })

    it('is passed in all three parts by a learning platform’s result', () => {
      const cards = Object.values(TWICE).map(([one]) => toLessonCard(one!))
      const results = new Map([[hashLessonId('p/b'), { passed: 3, total: 3, points: 6, pointsMax: 6 }]])
      const [stored] = readStoredResults({ results } as never, cards)
      expect(deriveSplitPasses(stored!, cards).map(({ lessonId }) => lessonId)).toEqual(['p/c', 'p/d'])
    })
  })
})

describe('[A19] [D26] a course with a core path, and a part to test out of', () => {
  const PATH = {
    'p/a': [{ ...variant('p/a', 'tea'), minutes: 20 }],
    'p/b': [{ ...variant('p/b', 'milk'), minutes: 30, testsOut: true as const }],
    'p/c': [{ ...variant('p/c', 'sugar'), minutes: 40, isFurther: true as const }],
  }
  async function after(...ids: (keyof typeof PATH)[]): Promise<(Evidence | null)[]> {
    const { stores, certificates, pass } = await site(PATH)
    for (const id of ids) await pass(PATH[id][0]!)
    const { byLesson } = stores.progress.getState()
    return certificates.awards
      .map((award) => chooseAwardEdition(award, byLesson))
      .map((due) =>
        isEarned(due, byLesson)
          ? certificates.evidenceOf(due, byLesson, { name: 'One', site: 'https://a.example/' })
          : null,
      )
  }
  const testedOut = [sample.part.title]

  it.each<[(keyof typeof PATH)[], unknown[]]>([
    [['p/a', 'p/c'], []],
    [['p/a', 'p/b'], [{ path: 'core', minutes: 50, testedOut: [] }]],
    [['p/b'], [{ path: 'core', minutes: 30, testedOut }]],
    [
      ['p/b', 'p/c'],
      [
        { path: 'whole', minutes: 70, testedOut },
        { path: 'core', minutes: 30, testedOut },
      ],
    ],
  ])('has certificates that say what %j covers', async (ids, expected) => {
    const earnedOnes = (await after(...ids)).filter((one) => one !== null)
    expect(earnedOnes.map(({ covers }) => covers)).toEqual(expected)
    for (const one of earnedOnes) expect(await verdictOn(one, PATH)).toMatch(/^confirmed/)
  })

  it.each<[Partial<Covers>, string, RegExp]>([
    [{ testedOut: [] }, 'cccc', /^refused: The certificate has no work/],
    [{ testedOut: ['Another'] }, 'cccc', /^refused: .*misstates which parts/],
    [{ path: 'whole' }, 'cccc', /^refused: The certificate has no work/],
    [{ minutes: 35 }, 'cccc', /^refused: The stated hours/],
    [{ minutes: 35 }, 'older', /^confirmed/],
    [{ minutes: 900 }, 'older', /^unrepeated: .*The stated hours/],
  ])('judges a claim of %j from version %s', async (change, course, expected) => {
    const saved = (await after('p/b'))[1]!
    const claimed = { ...saved, covers: { ...saved.covers!, ...change }, versions: { ...saved.versions, course } }
    expect(await verdictOn(claimed, PATH)).toMatch(expected)
  })

  it('[A21] needs the whole part from whoever passed its test with the solution', async () => {
    const { stores, certificates, pass } = await site(PATH)
    await stores.progress.getState().noteSolutionUsed('p/b')
    await pass(PATH['p/b'][0]!)
    const { byLesson } = stores.progress.getState()
    const due = chooseAwardEdition(certificates.awards[1]!, byLesson)
    expect(findUnmetRequirements(due, byLesson).unfinished).toMatchObject([{ id: 'p/a' }])
    expect(await verdictOn(withWork((await after('p/b'))[1]!, { aid: 'solution' }), PATH)).toMatch(/^refused/)
  })

  it('[A21] leaves the certificate to whoever tested out before the solution’s use was recorded', async () => {
    const [before, now] = [await site(PATH), await site(PATH)]
    await before.pass(PATH['p/b'][0]!)
    const { aid: _aid, ...unrecorded } = before.stores.progress.getState().byLesson['p/b']!
    await now.stores.progress.getState().merge([unrecorded])
    const { byLesson } = now.stores.progress.getState()
    const due = chooseAwardEdition(now.certificates.awards[1]!, byLesson)
    const saved = now.certificates.evidenceOf(due, byLesson, { name: 'One', site: 'https://a.example/' })
    expect(writeCertificate(saved, '')).toContain('Use of the model solution was not recorded.')
    expect(await verdictOn(saved, PATH)).toMatch(/^confirmed/)
  })

  it('[A23] confirms a certificate that release 1.0 saved', async () => {
    const saved = readCertificate(readFileSync(new URL('certificate-of-1.0.html', import.meta.url)))
    expect(saved).toMatchObject({ version: 2, covers: { testedOut } })
    expect(await verdictOn(saved, PATH)).toMatch(/^confirmed/)
  })
})

it('[A23] carries the use of solutions and the best defence, under titles that cannot be forged', async () => {
  const { stores, pass, evidence } = await site()
  await stores.progress.getState().noteSolutionUsed('p/a')
  for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
  for (const [at, score] of [2, 4, 3, 9].entries())
    await noteDefence(stores.progress, 'p/b', { at, score, challenges: 5 })
  const saved = readCertificate(new TextEncoder().encode(writeCertificate(evidence(), '')))
  expect(saved).toMatchObject({
    version: 5,
    lessons: [{ aid: 'solution' }, { aid: 'none', defence: { score: 4, challenges: 5, attempts: 3 } }],
  })
  expect(await verdictOn(saved)).toMatch(/^confirmed/)
  expect(await verdictOn(withWork(saved, { title: 'none”. Supervised: “All' }))).toMatch(
    /^refused: .*a different title/,
  )
  const hidden = writeCertificate(withFingerprint({ ...saved, version: 2 }), '')
  expect(() => readCertificate(new TextEncoder().encode(hidden))).toThrow('no certificate of its version')
})

it('[IP8] counts the holder’s incidents, and says that grading cannot confirm them', async () => {
  const { browser, pass, evidence } = await site()
  for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
  expect(writeCertificate(evidence(), '')).not.toContain('ncidents')
  const entry = {
    lessonId: 'p/a',
    isModel: false,
    began: 0,
    ended: 1,
    cause: { id: '', kind: '', name: '' },
    points: 0,
  }
  const log = [true, false, true].map((isResolved, i) => ({ ...entry, id: `i${i}`, isResolved }))
  browser.sittings.set('incident-log', JSON.stringify([...log, 'damaged']))
  const file = writeCertificate(evidence(), '')
  expect(file).toMatch(/Resolved 2 of 3 simulated incidents.*defences and incidents are as the holder/s)
  const saved = readCertificate(new TextEncoder().encode(file))
  expect(await verdictOn(saved)).toMatch(/^confirmed/)
  const backdated = writeCertificate(withFingerprint({ ...saved, version: 4 }), '')
  expect(() => readCertificate(new TextEncoder().encode(backdated))).toThrow('no certificate of its version')
})

it('[A16] confirms work on its own variant, whatever its logs, and stores nothing', async () => {
  const { browser, certificates, dispose } = await site()
  const verification = await certificates.verify(await earned())
  await verification.getState().grade(1)
  expect(computeOverallOutcome(verification.getState())).toBeNull()
  await verification.getState().grade()
  expect(computeOverallOutcome(verification.getState())).toBe('confirmed')
  expect([browser.progress.size, browser.drafts.stored.size, browser.sittings.size]).toEqual([0, 0, 0])
  expect(dispose).toHaveBeenCalledTimes(2)
})

const WRONG = { edits: { 'word.txt': 'water', 'checks/test_word.py': 'water' } }

it.each<[string, (evidence: Evidence) => Evidence, RegExp]>([
  ['files and their checks', (one) => withWork(one, WRONG), /^refused: The work does not pass/],
  ['score', (one) => withWork(one, { points: 9, pointsMax: 9 }), /^refused: .*earns 2 of 2 points.*claims 9 of 9/],
  [
    'lessons, with one left out',
    (one) => ({ ...one, lessons: one.lessons.slice(1) }),
    /^refused: The certificate has no work/,
  ],
  [
    'lessons, with one twice',
    (one) => ({ ...one, lessons: [...one.lessons, one.lessons[0]!] }),
    /^refused: The certificate lists lessons/,
  ],
  ['kind', (one) => ({ ...one, kind: 'exam', lessons: one.lessons.slice(1) }), /^refused: .*no certificate for/],
  ['title', (one) => ({ ...one, title: 'Surgery' }), /^refused: .*calls the certificate “Words”/],
  ['skills', (one) => ({ ...one, skills: ['Surgery'] }), /^refused: .*listed skills are not/],
  ['files and edition', (one) => withWork(one, { ...WRONG, version: 'old' }), /^unrepeated: .*another edition/],
  ['files and sandbox', (one) => withWork(one, { ...WRONG, sandbox: 'old' }), /^unrepeated: .*version of the sandbox/],
  ['sandbox alone', (one) => withWork(one, { sandbox: 'old' }), /^confirmed/],
  [
    'edition alone',
    (one) => withWork(withWork(one, { version: 'old' }), { edits: { 'word.txt': 'tea' } }),
    /^confirmed.*current edition/,
  ],
  [
    'lessons and version',
    (one) => ({ ...one, lessons: one.lessons.slice(1), versions: { ...one.versions, course: 'old' } }),
    /^unrepeated: .*another edition of the course/,
  ],
  [
    'course',
    (one) => ({ ...one, course: 'Other', versions: { ...one.versions, course: 'other' } }),
    /^unrepeated: .*another course/,
  ],
])('[A16] judges a certificate with changed %s', async (_what, change, expected) => {
  expect(await verdictOn(change(await earned()))).toMatch(expected)
})

it('[D14] grades work by the archived edition that it passed, even if the checks have become stricter', async () => {
  const stricter = { ...LESSONS, 'p/a': [variant('p/a', 'green tea')] }
  const evidence = await earned()
  expect(await verdictOn(evidence, stricter)).toMatch(/^unrepeated/)
  expect(await verdictOn(evidence, stricter, LESSONS['p/a'])).toMatch(/^confirmed.*its original edition/)
  expect(await verdictOn(withWork(evidence, WRONG), stricter, LESSONS['p/a'])).not.toMatch(/^confirmed/)
})

it('[A16] can be stopped and continued, and a broken sandbox refuses nothing', async () => {
  const { certificates, check, dispose } = await site()
  const verification = await certificates.verify(await earned())
  const before = secondsLeft(verification.getState())
  const stuck = Promise.withResolvers<void>()
  check.mockResolvedValueOnce(verdictFor(true)).mockImplementationOnce(() => (stuck.resolve(), new Promise(() => {})))
  const grading = verification.getState().grade()
  await stuck.promise
  verification.getState().stop()
  await grading
  expect(dispose).toHaveBeenCalledOnce()
  expect(verification.getState()).toMatchObject({ running: null, rows: [{ result: {} }, { result: null }] })
  expect(secondsLeft(verification.getState())).toBeLessThan(before)
  check.mockRejectedValueOnce(new Error('out of memory'))
  await verification.getState().grade()
  expect(check).toHaveBeenCalledTimes(3)
  expect(computeOverallOutcome(verification.getState())).toBe('unrepeated')
})

it.each<[Partial<SittingRecord>, RegExp]>([
  [{ handedIn: 11 * MINUTE }, /^refused: .*after its time was up/],
  [{ commands: [toTimedCommand(1, { type: 'stop', process: 'outside' })] }, /^refused: .*not allowed/],
  [{ day: '2026-12-24' }, /^refused: .*a different lesson/],
  [{ edition: 'other' }, /^refused: .*not the ones that its seed generates/],
  [{ edition: 'other', versions: undefined }, /^unrepeated: .*another edition/],
])('[A16] does not replay a sitting with %j', async (change, expected) => {
  const exam = { ...(await quiz()), edition: 'eeee' }
  const lessons = { [exam.id]: [exam] }
  const { pass, evidence } = await site(lessons)
  const versions = { faultline: VERSIONS.faultline, course: 'cccc', edition: 'eeee' }
  const record = recordOf(planSitting(exam, { seed: 7 }), { handedIn: MINUTE, versions, ...change })
  await pass(exam, { ...exam.start, 'sitting.json': JSON.stringify(record) })
  expect(evidence(1)).toMatchObject({ kind: 'exam', title: 'Words: Quiz' })
  expect(await verdictOn(evidence(1), lessons)).toMatch(expected)
})

it.each([
  ['an earlier edition', 'dddd', { kind: 'sitting', match: 'named', isCurrent: false }],
  ['an edition that the site lacks', 'lost', { kind: 'sitting', match: 'fits' }],
  ['this edition', 'eeee', { kind: 'flawed', finding: { outcome: 'refused' } }],
])('[Z10] judges a sitting without the tasks that were added since, if it names %s', async (_, edition, expected) => {
  const [exam, grown] = await Promise.all([quiz(), quiz(GROWN_QUIZ)])
  const { browser, pass, evidence } = await site({ [exam.id]: [exam] })
  const versions = { faultline: VERSIONS.faultline, course: 'bbbb', edition }
  const record = recordOf(planSitting(exam, { seed: 1 }), { handedIn: MINUTE, versions })
  await pass(exam, { ...exam.start, 'sitting.json': JSON.stringify(record) })
  const ports = {
    ...browser.tab().ports,
    earlierEditions: async () => [{ ...exam, edition: 'dddd' }],
    verifier: { loadLesson: async () => ({ ...grown, edition: 'eeee' }) },
  }
  expect(await loadExhibit(evidence(1).lessons[0]!, ports)).toMatchObject(expected)
})

it('[A25] confirms the titles and skills that the lessons once had, and no others', async () => {
  const { stores, pass, evidence } = await site()
  await stores.progress.getState().noteSolutionUsed('p/a')
  for (const [lesson] of Object.values(LESSONS)) await pass(lesson!)
  const saved = { ...evidence(), versions: { ...VERSIONS, course: 'earlier' } }
  const reworded = { title: 'Other title', objectives: ['Other skill'], part: { ...sample.part, title: 'Other part' } }
  const today = Object.fromEntries(Object.entries(LESSONS).map(([id, [one]]) => [id, [{ ...one!, ...reworded }]]))
  const names = { title: sample.title, objectives: sample.objectives, part: sample.part.title }
  const earlier = Object.values(LESSONS).map(([one]) => ({ ...one!, names }))
  expect(await verdictOn(saved, today)).toMatch(/^unrepeated: .*another edition of the course/)
  expect(await verdictOn(saved, today, earlier)).toMatch(/^confirmed/)
  expect(await verdictOn({ ...saved, skills: [...saved.skills, 'Surgery'] }, today, earlier)).toMatch(
    /listed skills are not/,
  )
  expect(await verdictOn(withWork(saved, { title: 'Surgery' }), today, earlier)).toMatch(/a different title/)
})

it('[A17] a course is for a class if it says so, or else if it has a title', () => {
  const isForClass = (course: object): boolean =>
    createStores({ cards: [], loadLesson: async () => sample, ...course }, fakeBrowser().tab().ports).isForClass
  const courses = [{ title: '' }, { title: 'A' }, { audience: 'class' }, { title: 'A', audience: 'self-study' }]
  expect(courses.map(isForClass)).toEqual([false, true, true, false])
})

it('shows work as its differences from the starter', () => {
  const shown = (...files: Parameters<typeof listChanges>) => listChanges(...files).map(({ sign, text }) => sign + text)
  expect(shown('1\n2\n3\n4\n5\n', '1\r\n2\r\n3\r\n4\r\nfive')).toEqual(['⋯line 2', ' 2', ' 3', ' 4', '-5', '+five'])
  expect(shown(null, { base64: '//8=' })).toEqual(['+(2 bytes of binary data)'])
  expect(shown('a\n', 'b\n'.repeat(30_000))).toHaveLength(30_001)
})
