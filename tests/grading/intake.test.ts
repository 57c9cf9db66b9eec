import { symlinkSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createZip } from '../../src/node/archive/zip.ts'
import type { Class } from '../../src/grading/read-class.ts'
import { parseUploadName } from '../../src/grading/intake/owner-from-file-name.ts'
import { matchFilesToLesson } from '../../src/grading/intake/match-files-to-lesson.ts'
import { filesToEdit, createLessonRecogniser } from '../../src/grading/intake/recognise-lesson.ts'
import { computeStandings } from '../../src/grading/standings.ts'
import { loadLesson, loadLessons } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { classOf, HELLO } from './made-up.ts'
import { COURSE, mainOf, projectOf } from './platforms/course.ts'
import { REPOSITORIES, under, UPLOADS } from './platforms/forms.ts'

const [MAIN, GOODBYE] = [mainOf('01-hello', 'right'), mainOf('02-goodbye', 'right')]
const attemptsIn = ({ attempts }: Class): string[] =>
  attempts.map(({ learner, lesson }) => `${learner.name}: ${lesson.slice(8)}`).sort()
const rejectedIn = ({ learners }: Class): string[] =>
  learners.flatMap(({ submissions }) =>
    submissions.flatMap(({ rejected }) => rejected.map((one) => `${one.place}: ${one.problem}`)),
  )

describe('[GR2] a submission', () => {
  it.each([...UPLOADS, ...REPOSITORIES])('as $name', async ({ files, problem }) => {
    const read = await classOf(under('class/one/', await files(MAIN, '01-hello')), { lesson: HELLO })
    if (problem !== undefined)
      return expect([attemptsIn(read), rejectedIn(read)]).toEqual([[], [expect.stringContaining(problem)]])
    expect([attemptsIn(read), rejectedIn(read)]).toEqual([['one: 01-hello'], []])
    const own = read.attempts[0]!.files
    expect(own['greeter/app.py'] ?? own['greeter/main.py']).toContain('{"hello": "world"}')
  })

  it.each([
    [
      { aid: 'solution', defences: [{ score: 4, challenges: 5, isSupervised: true }] },
      { aid: 'solution', defences: [{ score: 4, challenges: 5 }] },
    ],
    [{ aid: 'a friend' }, undefined],
    [{}, undefined],
  ])('[A24] in a record that says %j carries that into the results', async (said, reported) => {
    const lessons = [{ lesson: '01-part/01-hello', folder: 'work', ...said }]
    const record = {
      ...under('work/', projectOf(MAIN)),
      'record.json': JSON.stringify({ format: 'faultline-record', lessons }),
    }
    const { learners, attempts, rules } = await classOf({ 'class/one.zip': createZip(record) }, { lesson: HELLO })
    const grade = { points: 1, pointsMax: 1, checks: [], problem: '' }
    const { standings } = computeStandings(learners, attempts, new Map([[attempts[0]!.key, grade]]), rules)
    expect(standings[0]!.best!.reported).toEqual(reported)
  })

  it('is not graded as the starter when the work lies beside it', async () => {
    const read = await classOf(under('class/one/', { ...projectOf(mainOf('01-hello', 'starter')), 'main.py': MAIN }), {
      lesson: HELLO,
    })
    expect(rejectedIn(read)).toEqual([expect.stringContaining('the untouched starter, but main.py beside it')])
  })

  it('is not graded as the starter when an archive lies within it', async () => {
    const zip = createZip({ ...projectOf(mainOf('01-hello', 'starter')), 'mine.zip': createZip({ 'main.py': MAIN }) })
    expect(rejectedIn(await classOf({ 'class/one.zip': zip }, { lesson: HELLO }))).toEqual([
      expect.stringContaining('but mine.zip beside it'),
    ])
  })

  it('is completed from the starter, but not if the rest is in another upload', async () => {
    const read = await classOf(
      {
        [`${HELLO}/solution/clock/main.py`]: 'hour = 13\n',
        'class/a/greeter/main.py': MAIN,
        'class/b/clock.zip': createZip({ 'clock/main.py': 'hour = 13\n' }),
        'class/b/greeter.zip': createZip({ 'greeter/main.py': MAIN }),
      },
      { lesson: HELLO },
    )
    expect(read.attempts.map(({ files }) => files)).toEqual([
      { 'clock/main.py': projectOf('')['clock/main.py'], 'greeter/main.py': MAIN },
    ])
    expect(read.notes).toEqual([expect.stringContaining('only some of the required files were submitted by a.')])
    expect(rejectedIn(read)).toEqual([
      expect.stringContaining("class/b/clock.zip: the lesson's other files are in greeter.zip"),
    ])
  })

  it('may leave the solution’s file untouched, and do the work in others of its service', async () => {
    const { attempts } = await classOf(
      {
        [`${HELLO}/start/greeter/routes.py`]: '',
        'class/one/greeter/main.py': COURSE[`${HELLO}/start/greeter/main.py`]!,
        'class/one/greeter/routes.py': 'import hello\n',
        'class/one/greeter/hello.py': MAIN,
      },
      { lesson: HELLO },
    )
    expect(attempts).toMatchObject([{ files: { 'greeter/hello.py': MAIN }, notes: [], discarded: [] }])
  })

  it('says which file was graded as which, and which changes did not count', async () => {
    const { attempts } = await classOf(
      { 'class/one/Main (1).py': MAIN, 'class/one/clock/main.py': 'mine = 1\n' },
      { lesson: HELLO },
    )
    expect(attempts[0]!.notes).toEqual([
      'Main (1).py was graded as greeter/main.py.',
      "The lesson does not ask for changes to clock/main.py, so the lesson's version was used.",
    ])
  })

  it("finds its lesson by a folder, a file's name, the download, or lines of the starter", async () => {
    expect(
      attemptsIn(
        await classOf({
          'class/a/week 1/01-hello (2)/greeter/main.py': MAIN,
          'class/a/02-goodbye.py': GOODBYE,
          'class/b_02-goodbye.zip': createZip({ 'main.py': 'x = 1\n' }),
          'class/c.py': GOODBYE,
          'class/01-hello/d/main.py': 'x = 1\n',
          'class/01-hello/e.zip': createZip({ 'main.py': 'x = 1\n' }),
          'class/01-hello-f/main.py': 'x = 1\n',
        }),
      ),
    ).toEqual([
      'a: 01-hello',
      'a: 02-goodbye',
      'b: 02-goodbye',
      'c: 02-goodbye',
      'd: 01-hello',
      'e: 01-hello',
      'f: 01-hello',
    ])
  })

  it('for another lesson is not graded as poor work for this one', async () => {
    const read = await classOf({ 'class/one/02-goodbye.zip': createZip(projectOf(GOODBYE)) }, { lesson: HELLO })
    expect([attemptsIn(read), rejectedIn(read)]).toEqual([
      [],
      [expect.stringContaining('it is for 01-part/02-goodbye, which is not being graded')],
    ])
  })
})

describe('[GR1] a class', () => {
  it('has no file that vanishes without a word', async () => {
    const read = await classOf(
      {
        'class/notes.txt': '',
        'class/a/01-hello.zip': createZip({ 'main.py': MAIN, '../up.py': '' }),
        'class/a/report.pdf': '',
        'class/b.json': '',
        'class/c.docx': 'PK',
        'class/d/main.py': 'x = 1\n',
        'class/e.json': '{"format": "faultline-sitting", "lesson": "01-part/01-hello", "ver',
        'class/.DS_Store': '',
      },
      { before: (dir) => symlinkSync('a', path.join(dir, 'class/f')) },
    )
    expect(attemptsIn(read)).toEqual(['a: 01-hello'])
    expect(rejectedIn(read)).toEqual([
      'class/b.json: it is empty',
      expect.stringMatching(/^class\/c.docx: expected the files of a lesson, but found only c.docx/),
      expect.stringMatching(/^class\/d: its lesson could not be identified \(found main.py\). Use --lesson/),
      'class/e.json: it is damaged: it is cut short',
    ])
    expect(read.unused.map((one) => one.place).sort()).toEqual([
      'class/a/01-hello.zip/../up.py',
      'class/a/report.pdf',
      'class/c.docx',
      'class/f',
      'class/notes.txt',
    ])
  })

  describe('has work for one lesson in the download of another', () => {
    const uploads = {
      'a_1_100_main.py': GOODBYE,
      'b_2_200_main.py': GOODBYE,
      'c_3_300_main.py': 'x = 1\n',
      'd_4_400_01-hello.zip': createZip(projectOf(MAIN)),
    }
    const named = {
      'class/Homework 2.zip': createZip(uploads),
      'withheld/grading.yaml': 'lessons: {02-goodbye: {column: Homework 2}}',
    }

    it.each([named, { 'class/submissions (1).zip': createZip(uploads) }])(
      'which never counts as an attempt at the first',
      async (files) => {
        const read = await classOf(files)
        expect(attemptsIn(read)).toEqual(['a_1: 02-goodbye', 'b_2: 02-goodbye', 'c_3: 02-goodbye'])
        expect(rejectedIn(read)).toEqual([expect.stringContaining('is not this assignment (01-part/02-goodbye)')])
      },
    )

    it('which gets no grade rather than 0, if only its content shows that', async () => {
      const { learners, attempts, rules } = await classOf(
        { 'class/a/main.py': GOODBYE, 'class/b/main.py': `${GOODBYE}# more\n` },
        { lesson: HELLO },
      )
      const grades = new Map(
        attempts.map(({ key }, points) => [key, { points, pointsMax: 4, problem: '', checks: [] }]),
      )
      expect(computeStandings(learners, attempts, grades, rules)).toMatchObject({
        standings: [{ learner: 'b', points: 1 }],
        ungraded: [{ learner: 'a', problem: expect.stringContaining('it looks like work for 01-part/02-goodbye') }],
      })
    })
  })

  it('may be an archive of its folder', async () => {
    const files = {
      'class.zip': createZip({ 'class/a/01-hello/main.py': MAIN, 'class/b.py': GOODBYE, '__MACOSX/class/._b.py': '' }),
    }
    const read = await classOf(files, { submissions: 'class.zip' })
    expect(read.attempts.map((one) => one.place)).toEqual(['class.zip/class/a', 'class.zip/class/b.py'])
  })

  it('does not unpack archives within archives for ever', async () => {
    const nested = Array.from({ length: 6 }).reduce<Uint8Array>(
      (inner) => createZip({ 'a.zip': inner }),
      createZip({ 'main.py': MAIN }),
    )
    expect(rejectedIn(await classOf({ 'class/one.zip': nested }, { lesson: HELLO }))).toEqual([
      expect.stringContaining('too deeply in other archives'),
    ])
  })

  it("lets nobody submit under another learner's name", async () => {
    const forged = createZip({ 'two_2_20_main.py': MAIN, 'three_3_30_main.py': MAIN })
    const { learners } = await classOf({
      'class/one_1_10_submissions.zip': forged,
      'class/01-hello-four/.git/HEAD': '',
      'class/01-hello-four/two_2_20_main.py': MAIN,
    })
    expect(learners.map(({ name }) => name)).toEqual(['four', 'one_1'])
  })
})

it('[GR3] reads the names of Canvas and Moodle, whatever the learner has called the file', async () => {
  const original = fc.stringMatching(/^[\w (),-]{1,20}\.(py|zip)$/)
  await fc.assert(
    fc.property(
      fc.stringMatching(/^[a-zé]{1,12}$/),
      fc.integer({ min: 100, max: 1e7 }),
      fc.integer({ min: 100, max: 1e9 }),
      fc.boolean(),
      original,
      (name, user, file, isLate, own) => {
        expect(parseUploadName(`${name}_${isLate ? 'LATE_' : ''}${user}_${file}_${own}`, false)).toEqual({
          owner: { platform: 'canvas', name, number: String(user) },
          original: own,
          isMarkedLate: isLate,
          attachment: String(file),
        })
        expect(parseUploadName(`A ${name}_${user}_assignsubmission_file_${own}`, false)).toEqual({
          owner: { platform: 'moodle', name: `A ${name}`, number: String(user) },
          original: own,
        })
      },
    ),
    { seed: 3, numRuns: 300 },
  )
  expect(parseUploadName('one_2026_12_24.zip', false).owner.platform).toBe('')
  expect(parseUploadName('LATE_anon_aB3xZ_99_main.py', false)).toMatchObject({
    owner: { name: '', number: 'anon_aB3xZ' },
    isMarkedLate: true,
  })
  expect(parseUploadName('one_17_text.html', false)).toMatchObject({
    owner: { name: 'one', number: '17' },
    isMarkedLate: false,
  })
})

describe('[GR2] in the lessons of our course', async () => {
  const all = (await loadLessons(ROOT)).filter(({ lesson }) => !lesson.sitting)
  const recognise = createLessonRecogniser(all.map(({ lesson }) => lesson))

  it("a solution's file that is submitted alone is never taken for another file", () => {
    for (const { lesson } of all) {
      for (const file of filesToEdit(lesson)) {
        const name = path.posix.basename(file)
        const placed = matchFilesToLesson({ [name]: lesson.solution[file]! }, lesson)
        expect.soft(placed, `${lesson.id}: ${file}`).toEqual(new Map([[file, name]]))
      }
    }
  })

  it('no solution, right or wrong, is taken for that of another lesson', () => {
    for (const { lesson, mutants } of all) {
      for (const own of [lesson.solution, ...mutants.slice(0, 3).map((one) => overlay(lesson.solution, one.overlay))]) {
        for (const ids of [recognise(own), recognise(overlay(lesson.start, own))])
          if (ids.length === 1) expect.soft(ids).toEqual([lesson.id])
      }
    }
  })
})

it('loads all of a lesson only if somebody has submitted it', async () => {
  const broken = "throw new Error('not for this class')"
  const goodbye = 'lessons/01-part/02-goodbye'
  const submitted = under('class/Ada/01-hello/', projectOf(MAIN))
  const mutant = under(`${HELLO}/mutants/no-body/`, {
    'mutant.yaml': 'fails: [test_body]\nhint: world\n',
    'greeter/main.py': mainOf('01-hello', 'status'),
  })
  const { offered, rules } = await classOf({ ...submitted, ...mutant, [`${goodbye}/world.ts`]: broken })
  expect(offered.map(({ id }) => id)).toEqual(['01-part/01-hello', '01-part/02-goodbye'])
  expect([...rules.lessons].map(([id, { mistakes }]) => [id, mistakes.length])).toEqual([['01-part/01-hello', 1]])
  await expect(classOf({ ...submitted, [`${HELLO}/world.ts`]: broken })).rejects.toThrow('not for this class')
})

it('gives a chosen lesson its own template, even if the course has one of that name', async () => {
  const id = '01-rest-apis/01-first-endpoint'
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons', id))
  const { offered } = await classOf({
    'lessons/course.yaml':
      'title: Mixed\nparts:\n  - part: 01-part\n    lessons: [01-hello, faultline/first-endpoint]\n',
    'sandbox-templates/fastapi-service/compose.yaml': 'services: {}\n',
    ...under('class/Ada/01-hello/', projectOf(MAIN)),
  })
  expect(offered.find((one) => one.id === id)?.start).toEqual(lesson.start)
})
