import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { GradePage } from '../../src/contract/school-teach.ts'
import { Grader } from '../../src/grading/grader.ts'
import { proveUpload } from '../../src/school/lessons/prove-upload-job.ts'
import { DAY } from '../../src/school/limits.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { useSchool, type Person } from '../school/fixture.ts'
import { smallClass } from '../school/grades.ts'
import { HELLO, helloFolder, SOLVED } from '../school/lesson-folders.ts'
import { COURSE, mainOf, POINTS, projectOf, WORK, type LessonName } from './platforms/course.ts'

const RULES = 'lessons:\n  01-hello: {due: 2027-01-01 00:00Z, penalty_per_day: 25%}\n'
const test = useSchool([], { 'grading.yaml': RULES }, COURSE)

it(
  "[GR11] grades a school's download of all work, whatever its learners are called",
  { timeout: 240_000 },
  async () => {
    const inClass = await test.addClass()
    const instructor = await test.addPerson('instructor', inClass)
    const join = async (name: string, student_number: string): Promise<Person> => {
      const person = await test.addPerson('learner', inClass, name)
      const entry = { class_id: inClass, user_id: person.id, name, student_number, email: '' }
      if (student_number !== '') await test.school.db.insertInto('roster_entries').values(entry).execute()
      return person
    }
    const handIn = async (who: Person, name: LessonName, work: keyof typeof WORK): Promise<void> => {
      const id = randomUUID()
      const submission = { lesson: `01-part/${name}`, files: projectOf(mainOf(name, work)) }
      await test.json(who, 'PUT', `/api/classes/${inClass}/submissions/${id}`, submission)
      await recordGrade(test.school, id, id, { points: WORK[work].points, pointsMax: POINTS, problem: '', checks: [] })
    }
    const [first, second] = [await join('Learner One', '1'), await join('Learner One', '2')]
    const unnumbered = [await join('Learner Two', ''), await join('Learner Two', '')]
    // Names that look like a download, a platform's upload, a formula, or somebody else's work.
    const odd = ['My submissions', 'a_1_2_b', '=Léarner, Three', 'Learner One (1) 01-hello']
    test.time += 59_000
    await handIn(first, '01-hello', 'body')
    await handIn(first, '01-hello', 'right')
    await handIn(first, '02-goodbye', 'right')
    await handIn(unnumbered[0]!, '01-hello', 'right')
    test.time += 1000
    await handIn(second, '01-hello', 'right')
    await handIn(unnumbered[1]!, '01-hello', 'right')
    for (const [i, name] of odd.entries()) await handIn(await join(name, `10${i}`), '01-hello', 'right')

    const download = await test.send(instructor, 'GET', `/api/classes/${inClass}/work.tar.gz`)
    const { dir, remove } = folder({
      ...COURSE,
      'own/grading.yaml': RULES,
      'export.csv': 'First name,Last name,ID number\nLearner,One,2\nLearner,One,1\nSomebody,Else,100\n',
      'work.tar.gz': new Uint8Array(await download.arrayBuffer()),
    })
    onTestFinished(remove)
    execFileSync('tar', ['-xzf', 'work.tar.gz'], { cwd: dir })
    const read = (name: string): string => fs.readFileSync(path.join(dir, 'out', name), 'utf8')
    const args = ['grade', 'counted', '--times', 'times.csv', '--withheld', 'own', '--out', 'out', '--jobs', '1']

    const { code, stderr } = await faultline(dir, ...args)
    expect(code, stderr).toBe(0)
    const { results, unused, notes } = JSON.parse(read('results.json'))
    expect([unused, notes]).toEqual([[], []])
    expect(
      results.map(({ learner, lesson, points }: any) => `${learner}, ${lesson.slice(8)}: ${points}`).sort(),
    ).toEqual(
      [
        'Learner One (1), 01-hello: 4',
        'Learner One (1), 02-goodbye: 4',
        'Learner One (2), 01-hello: 3',
        ...unnumbered.map(({ id }, i) => `Learner Two (${id.slice(0, 8)}), 01-hello: ${4 - i}`),
        ...odd.map((name, i) => `${name} (10${i}), 01-hello: 3`),
      ].sort(),
    )

    await faultline(dir, ...args, '--gradebook', 'export.csv')
    expect(read('gradebook.csv').split('\r\n').slice(1, -1)).toEqual([
      'Learner,One,2,75,-',
      'Learner,One,1,100,100',
      'Somebody,Else,100,-,-',
    ])
  },
)

it(
  '[GR17] gives the school’s grades, under its rules, decisions, marks, groups and lessons',
  { timeout: 240_000 },
  async () => {
    const { id, path: at, instructor, learner: sender } = await smallClass(test, 'Sender')
    const [partner, extended, idle] = await Promise.all(
      ['Partner', 'Extended', 'Idle'].map((name) => test.addPerson('learner', id, name)),
    )
    const [lesson, grader] = ['01-part/02-goodbye', new Grader()]
    onTestFinished(() => grader.dispose())
    const put = (address: string, body: object) => test.json(instructor, 'PUT', `${at}/${address}`, body)
    const attempt = { jobs: 1, seconds: 200, ended: new AbortController().signal, isLast: false }
    const handIn = async (who: Person, work: { lesson: string; files: object }): Promise<string> => {
      const submission = randomUUID()
      await test.json(who, 'PUT', `${at}/submissions/${submission}`, work)
      await gradeSubmission(test.school, { submission }, grader, attempt)
      return submission
    }
    const goodbye = (work: keyof typeof WORK) => ({ lesson, files: projectOf(mainOf('02-goodbye', work)) })
    const decide = (who: Person, decision: object) =>
      put(`members/${who.id}/lessons/${lesson}`, {
        extension: null,
        points: null,
        late: null,
        excused: false,
        comment: '',
        ...decision,
      })

    const upload = await test.json<{ id: string }>(instructor, 'POST', `${at}/uploads`, {
      folder: helloFolder(),
      basedOn: null,
    })
    await proveUpload(test.school, { upload: upload.id }, attempt)
    await test.json(instructor, 'POST', `${at}/uploads/${upload.id}/publication`, { basedOn: null })
    await put(`policies/${lesson}`, { due: test.time - DAY, late: 0.5, penaltyPerDay: 0, attempts: 1 })
    await put('scheme', { lessons: { [lesson]: { isGroupWork: true, weight: 2 } } })
    await put('groups', { groups: { [sender.id]: 'Red', [partner!.id]: 'Red' } })
    await put(`rubrics/${lesson}`, { rubric: { pointsMax: 6, startsFull: false, items: [] }, follows: 0 })
    const submission = await handIn(sender, goodbye('body'))
    test.time++
    await handIn(partner!, goodbye('right'))
    await put(`members/${sender.id}/marks/${lesson}`, {
      submission,
      items: [],
      adjustment: 5,
      text: '',
      comments: [],
      follows: 0,
    })
    await decide(partner!, { extension: test.time, bonus: 1 })
    await decide(idle!, { points: 2 })
    await handIn(extended!, goodbye('right'))
    const { start } = await test.json<{ start: object }>(idle!, 'GET', `${at}/lessons/${HELLO}`)
    await handIn(idle!, { lesson: HELLO, files: { ...start, 'orders/main.py': SOLVED } })

    const download = await test.send(instructor, 'GET', `${at}/work.tar.gz`)
    const rewritten = { 'other/grading.yaml': 'lessons: {02-goodbye: {late: 90%}}' }
    const { dir, remove } = folder({
      ...COURSE,
      ...rewritten,
      'work.tar.gz': new Uint8Array(await download.arrayBuffer()),
    })
    onTestFinished(remove)
    const grade = (...more: string[]) => faultline(dir, 'grade', 'work.tar.gz', '--out', 'out', '--jobs', '1', ...more)
    const { code, stderr } = await grade()
    expect([code, stderr]).toEqual([1, expect.stringContaining('it has yet to be marked in the school')])
    const { results, totals, notes } = JSON.parse(fs.readFileSync(path.join(dir, 'out/results.json'), 'utf8'))
    const named = ({ learner }: { learner: string }): string => learner.split(' ')[0]!
    expect(results.map((one: any) => `${named(one)}, ${one.lesson}: ${one.points} of ${one.pointsMax}`).sort()).toEqual(
      [
        `Idle, ${lesson}: 2 of 10`,
        `Idle, ${HELLO}: 2 of 2`,
        `Partner, ${lesson}: 9 of 10`,
        `Sender, ${lesson}: 4 of 10`,
      ],
    )
    const { rows } = await test.json<GradePage>(instructor, 'GET', `${at}/grades`)
    expect([totals.map((one: any) => [named(one), one.total, one.outOf, one.lessons]), notes]).toEqual([
      rows.map(({ name, total, outOf, lessons }) => [name, total, outOf, lessons]),
      [],
    ])
    expect((await grade('--withheld', 'other')).stderr).toContain(
      `grading.yaml and the school have different rules for ${lesson}`,
    )
  },
)
