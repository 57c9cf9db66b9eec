import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { readToken, type Badge } from '../../../src/course/certify/check-badge.ts'
import { listAchievements, getCourseTitle, isWithin } from '../../../src/grading/certify/achievements.ts'
import { buildAwardDetails, listMissingLessons } from '../../../src/grading/certify/awards.ts'
import { conditionsText } from '../../../src/grading/certify/conditions.ts'
import { listOfferedAchievements } from '../../../src/grading/certify/achievements-by-edition.ts'
import { holderName, nameKey } from '../../../src/grading/certify/holder-names.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { course, lesson } from '../../cli/course.ts'
import { certify, run, useSchool, verify } from './run.ts'
import { AT, LOGO, PASSPHRASE, row } from './school.ts'

vi.setConfig({ testTimeout: 60_000 })

const SECOND = '01-part/02-hello'
const second = lesson({
  'lesson.md': lesson()['lesson.md']!.replace('Hello', 'Goodbye').replace('Answer a request', 'Leave'),
})
const school = useSchool(course(lesson(), second))
const both = (...[learner, more]: Parameters<typeof row>) => [
  row(learner, more),
  row(learner, { ...more, lesson: SECOND }),
]
const badgeOf = (learner: string): Badge => readToken(school.read(school.badge(learner)))!.badge
const FIVE = { person: { name: 'Five, Learner', email: ' Five@School.example', id: '5' } }

describe('what a badge says', () => {
  it("[A1] [A8] names the course, the gradebook's person and the skills, and hides the address", async () => {
    school.graded(both('Five, Learner (5)', FIVE))
    expect((await certify()).code).toBe(0)
    expect(badgeOf('five')).toMatchObject({
      learner: 'Learner Five',
      course: 'Distributed systems',
      skills: ['Answer a request', 'Leave'],
    })
    const file = school.badge('five')
    expect(Buffer.from(school.read(file).split('.')[1]!, 'base64url').toString()).not.toMatch(/five@/i)
    expect(await verify(file, '--email', 'FIVE@school.example')).toMatchObject({ code: 0 })
    const other = await verify(file, '--email', 'six@school.example', '--json')
    expect([other.code, JSON.parse(other.said)]).toMatchObject([4, { genuine: true, emailMatches: false }])
  })

  it('is not signed without a word about similar submissions', async () => {
    school.graded(both('Learner Five'), {
      similar: [{ lesson: SECOND, learners: ['Learner Five', 'Learner Six'], share: 90 }],
    })
    expect((await certify()).said).toContain(
      `Learner Five and Learner Six have 90% of their code for ${SECOND} in common.`,
    )
  })

  it('[A1] states the pass mark, unlimited checks, and points that were set by hand', async () => {
    const byHand = {
      lesson: SECOND,
      override: { points: 3, comment: 'Was ill' },
      best: undefined,
      attempts: [],
      evidence: '',
    }
    school.graded([row('Learner Five', { points: 2.4 }), row('Learner Five', byHand)])
    await certify('--pass', '80%')
    expect(badgeOf('learner-five')).toMatchObject({
      conditions:
        'The instructor set the points for “Goodbye” by hand. ' +
        'The issuer graded the work for each other lesson with automated checks, and required at least 80% of the ' +
        "points. Learners could run a lesson's checks as often as they liked before submitting. " +
        'The work was not supervised or timed. Use of the model solution was not recorded.',
      evidence: [{ name: 'Hello' }],
    })
  })

  it('[A24] names solutions and defences, and says which of them the issuer has seen for itself', async () => {
    const practice = [2, 4].map((score) => ({ score, challenges: 5 }))
    const rows = [
      row('Learner Six', { best: { grade: {}, reported: { aid: 'solution' } } }),
      row('Learner Six', { lesson: SECOND, best: { grade: {}, reported: { aid: 'none', defences: practice } } }),
    ]
    // Only a school supervises defences, so a file of results cannot claim any.
    const supervisedDefences = [{ score: 8, challenges: 10 }]
    school.graded(rows.map((one) => ({ ...one, supervisedDefences })))
    await certify()
    expect(badgeOf('learner-six').conditions.split('before submitting. ')[1]).toBe(
      'The work was not supervised or timed. Passed with the model solution, or part of it: “Hello”. ' +
        'Passed without opening the model solution in that attempt: 1 lesson. ' +
        'In a defence, the holder finds bugs that were put into the code that passed. ' +
        'Not supervised: “Goodbye”, 4 of 5 (best of 2). An unsupervised defence can be done with help. ' +
        "For use of the model solution and unsupervised defences, the issuer relies on the holder's own browser.",
    )
    const lesson = { id: SECOND, title: 'Goodbye', minutes: 5 }
    const supervised = [{ lesson, row: { ...row('L'), supervisedDefences } }]
    expect(conditionsText(supervised, { pass: 1, conditions: undefined })).toMatch(
      /Apart from defences, the work was not supervised.* Supervised, and marked by the issuer: “Goodbye”, 8 of 10\.$/,
    )
  })

  it('[A6] states the rules under which an exam was taken, and claims no sitting that the instructor replaced', () => {
    const sitting = { badge: true, pause: 10, pass: 0.5, count: 2 }
    const exam = {
      id: '01-part/01-hello',
      title: 'Exam',
      minutes: 120,
      objectives: [],
      part: { id: '01-part' },
      sitting,
    }
    const achievement = listAchievements('A course', [exam as unknown as Lesson], AT).at(-1)!
    const earned = (more: Parameters<typeof row>[1]) =>
      buildAwardDetails({ learner: 'L', rows: [row('L', more)] }, achievement, { pass: 1, conditions: undefined })
    const sat = {
      passed: false,
      needed: 2,
      minutes: 90,
      pause: 0,
      skills: [{ name: 'Retries', points: 3, pointsMax: 3 }],
    }
    const best = { grade: { sitting: sat } }
    expect(earned({ best })).toMatchObject({
      results: sat.skills,
      conditions: expect.stringContaining('90 minutes on a running system with no pause'),
    })
    expect(earned({ best: undefined, override: {} }).conditions).toBe(
      'The instructor set the points for “Exam” by hand. The work was not supervised.',
    )
    const missing = (more: Parameters<typeof row>[1]) =>
      listMissingLessons({ learner: 'L', rows: [row('L', more)] }, achievement, 1, [])
    expect(missing({ best })).toMatchObject([{ reason: '3 of 3 points, but the sitting was not passed' }])
    expect(missing({ best, override: {} })).toEqual([])
  })

  it("[A1] names Faultline's own course, and says when a course has no title", async () => {
    const root = path.join(import.meta.dirname, '../../../lessons')
    const ids = readdirSync(root)
      .filter((part) => !part.includes('.'))
      .flatMap((part) => readdirSync(path.join(root, part)).map((name) => ({ id: `${part}/${name}` })))
    expect(getCourseTitle(ids as Lesson[])).toBe('Python Microservices')
    rmSync('lessons/course.yaml')
    expect((await certify('--dry-run')).said).toContain('The course has no title')
  })
})

describe('who gets one', () => {
  it('[A9] nobody under a file name, and the instructor learns who is one lesson short', async () => {
    school.graded(
      [
        ...both('fivelearner_12345_67890_01-hello'),
        row('Learner Six'),
        row('Learner Seven'),
        row('Learner Seven', { lesson: SECOND, points: 2 }),
      ],
      {
        ungraded: [
          {
            learner: 'Learner Six',
            lesson: SECOND,
            place: 'six.7z',
            problem: 'the archive cannot be opened',
          },
        ],
      },
    )
    const { code, said } = await certify()
    expect(said).toContain('"fivelearner_12345_67890_01-hello" looks like a file name\nGrade again with --roster FILE')
    expect(said).toContain('Learner Six, A part: "Goodbye" (not graded: the archive cannot be opened)')
    expect(said).toContain('Learner Seven, A part: "Goodbye" (2 of 3 points, 3 needed)')
    expect([code, existsSync('out')]).toEqual([1, false])
  })

  it.each([
    ['lone', 'a login'],
    ['learner-one', 'a login'],
    ['l.one', 'a login'],
    ['LearnerOne', 'a login'],
    ['lone42', 'a login'],
    ['4711', 'a number'],
    ['one@school.example', 'an email address'],
    ['Learner One.zip', 'a file name'],
    ['01-hello-lone', 'a file name'],
    ['Final version', 'a file name'],
    ['Learner One_101_assignsubmission_file', 'a file name'],
  ])('[A9] %s looks like %s', (learner, looksLike) => {
    expect(holderName({ learner })).toEqual({ looksLike })
  })

  it.each([
    ["Learner O'Six", "Learner O'Six"],
    ['Learner One (4711)', 'Learner One'],
    ['One, Learner', 'Learner One'],
    ['Learner One, Jr.', 'Learner One, Jr.'],
    ['Zoë', 'Zoë'],
    ['学习者', '学习者'],
    ['المتعلم', 'المتعلم'],
    ['Learner\u202e  One', 'Learner One'],
  ])('[A9] %s is a name', (learner, name) => {
    expect(holderName({ learner })).toEqual({ name })
  })

  it('[A9] a name is recognised whatever the order and case of its words', async () => {
    await fc.assert(
      fc.property(fc.array(fc.stringMatching(/^[a-zé]{1,8}$/), { minLength: 1 }), (words) => {
        expect(nameKey(`${words.toReversed().join(', ').toUpperCase()} (7)`)).toBe(nameKey(words.join(' ')))
      }),
      { seed: 1 },
    )
  })

  it('[A9] nobody in a dry run', async () => {
    school.graded(both('Learner Five'))
    const register = school.read('school/private/register.json')
    expect((await certify('--dry-run')).said).toContain('Learner Five: A part (new)')
    expect([existsSync('out'), school.read('school/private/register.json')]).toEqual([false, register])
  })
})

describe("the issuer's folder", () => {
  it('[A7] publishes each badge under its number, and no name, address or number', async () => {
    school.graded(both('Five, Learner', FIVE))
    await certify()
    const { number } = JSON.parse((await verify(school.badge('five', '01-part.html'), '--json')).said) as {
      number: string
    }
    expect((await verify(number.toLowerCase())).said).toContain('awarded to Learner Five')
    const published = readdirSync('school/public', { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${name} ${readFileSync(path.join(parentPath, name), 'latin1')}`)
      .join('\n')
    const payload = school.read(school.badge('five')).split('.')[1]!
    for (const secret of ['Learner Five', 'Learner Two', 'five@', number, payload.slice(-40)]) {
      expect(published).not.toContain(secret)
    }
  })

  it('[A7] is made with a logo, a colour and a signatory, or not at all', async () => {
    const make = (...more: string[]) => run('issuer', 'new', 'new', '--name', 'No. 1: a school', '--url', AT, ...more)
    writeFileSync('crest.svg', LOGO)
    expect(await make('--colour', 'reddish')).toMatchObject({
      code: 2,
      said: expect.stringContaining('--colour: this is not a colour'),
    })
    expect((await make('--logo', 'lessons/course.yaml')).said).toContain('(--logo) is not a complete SVG, PNG or JPEG')
    vi.stubEnv('FAULTLINE_PASSPHRASE', 'short')
    expect([(await make()).code, existsSync('new')]).toEqual([2, false])
    vi.stubEnv('FAULTLINE_PASSPHRASE', PASSPHRASE)
    expect((await make('--logo', 'crest.svg', '--colour', '#7a1f2b', '--signatory', 'Instructor <One>')).code).toBe(0)
    school.graded(both('Learner Five'))
    await certify('--issuer', 'new')
    const page = school.read(school.badge('learner-five', '01-part.html'))
    for (const part of [btoa(LOGO), '--main: #7a1f2b', 'Instructor &lt;One&gt;', 'No. 1: a school']) {
      expect(page).toContain(part)
    }
    expect(school.read('new/public/index.html')).toContain('<h1>No. 1: a school</h1>')
  })

  it.each([
    'results/results.json',
    'school/private/register.json',
    'school/public/issuer.json',
    'school/private/1.jwe',
    'school/public/revoked.jwt',
  ])('[A12] %s is read with a BOM and CRLF, and named if it is cut', async (file) => {
    school.graded(both('Learner Five'))
    const text = school.read(file)
    writeFileSync(file, text.slice(0, text.length / 2))
    expect(await certify()).toMatchObject({
      code: 2,
      said: expect.stringContaining(`${path.normalize(file)} is damaged`),
    })
    writeFileSync(file, `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`)
    expect((await certify()).code).toBe(0)
  })
})

it('[A19] a core path has a badge, with the lessons that it had when the class was graded', () => {
  const lessonOf = (id: string, more = {}) => ({ id, part: { id: 'p' }, objectives: [], ...more }) as unknown as Lesson
  const lessons = [lessonOf('a'), lessonOf('b', { pathChanges: ['2027-01-01'] }), lessonOf('c', { isFurther: true })]
  const [part, core] = listAchievements('A course', lessons, AT)
  expect(core).toMatchObject({ name: 'The core path', lessons: [{ id: 'a' }, { id: 'b' }] })
  expect(listOfferedAchievements('', 'A course', lessons, AT).achievements[1]!.lessons).toMatchObject([{ id: 'a' }])
  expect(isWithin(part!, core!)).toBe(true)
  expect(listAchievements('A course', lessons.slice(0, 2), AT)).toHaveLength(1)
})
