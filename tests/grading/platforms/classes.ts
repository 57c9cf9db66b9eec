import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import writeWorkbook from 'write-excel-file/node'
import { createZip } from '../../../src/node/archive/zip.ts'
import { COURSE, LESSONS, mainOf, POINTS, WORK, type LessonName } from './course.ts'
import { REPOSITORIES, under, UPLOADS, type Form, type Uploads } from './forms.ts'

/** Made-up classes, as three platforms deliver them. The right grade of each learner is worked out here, by hand. */

/** What a learner must get in a lesson: points, no grade for a reason, or one of the two kinds of absence. */
export type Expected = number | { problem: string } | 'missing' | 'excused'

interface Member {
  first: string
  last: string
  login: string
  number: number
  form: Form
  work: keyof typeof WORK
  /** Hours after the deadline; negative if early. */
  hours: number
  decision?: 'extension' | 'override' | 'excused'
  isAbsent: boolean
}

export interface MadeClass {
  args: string[]
  expected: { learner: string; lesson: LessonName; is: Expected; form: string }[]
  /** The expected cell of the gradebook for each login and lesson. */
  cells: { login: string; column: string; cell: string }[]
}

const DUE = Date.UTC(2026, 0, 14, 22, 59)
const HOUR = 3_600_000
const SURNAMES = ['One', "O'Two", 'Thrée', 'van Four', 'Five-Six']

function membersOf(count: number, forms: readonly Form[], offset: number): Member[] {
  const works = ['right', 'body', 'right', 'status', 'broken', 'right', 'starter'] as const
  return Array.from({ length: count }, (_, i): Member => {
    const letters = String.fromCharCode(65 + Math.floor(i / 26), 97 + (i % 26))
    return {
      first: 'Learner',
      last: `${SURNAMES[i % SURNAMES.length]} ${letters}`,
      login: `l${letters.toLowerCase()}`,
      number: 1000 + i,
      form: forms[(i + offset) % forms.length]!,
      work: works[(i + Math.floor(i / 7)) % works.length]!,
      hours: [-50, 1, -1, 30, -200, -3][i % 6]!,
      decision: ({ 3: 'extension', 5: 'override', 6: 'excused' } as const)[i % 18],
      isAbsent: i % 17 === 7,
    }
  })
}

const nameOf = ({ first, last }: Member): string => `${first} ${last}`

/** `worth`: the share that late work keeps. */
function expectedOf({ form, work, hours, decision, isAbsent }: Member, worth: (hours: number) => number): Expected {
  if (decision === 'excused') return 'excused'
  if (decision === 'override') return 2.5
  if (isAbsent) return 'missing'
  if (form.problem !== undefined) return { problem: form.problem }
  return Math.round(WORK[work].points * (hours > 0 && decision !== 'extension' ? worth(hours) : 1) * 100) / 100
}

const byDay = (hours: number): number => (hours <= 24 ? 0.9 : 0.8)

/** All programs differ, so that none gets the grade of another. */
const filesOf = async (member: Member, lesson: LessonName): Promise<Uploads> =>
  member.form.files(`${mainOf(lesson, member.work)}# ${member.login}\n`, lesson)

function policyOf(members: readonly Member[], more: object): object {
  const of = (decision: Member['decision'], value: unknown) =>
    members.filter((one) => one.decision === decision).map(({ login }) => [login, value])
  return {
    due: '2026-01-14 23:59+01:00',
    ...more,
    extensions: Object.fromEntries(of('extension', '2026-01-20 23:59+01:00')),
    overrides: Object.fromEntries([
      ...of('override', { points: 2.5, comment: 'Discussed in person.' }),
      ...of('excused', { excused: true }),
    ]),
  }
}

function write(dir: string, files: Uploads): void {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(dir, name)), { recursive: true })
    fs.writeFileSync(path.join(dir, name), content)
  }
}

const scaled = (is: Expected, maximum: number, none: string): string =>
  typeof is === 'number' ? String(Math.round((is / POINTS) * maximum * 100) / 100) : none

/** A folder with the download of each of two assignments, and a gradebook with decimal commas. */
export async function canvasClass(dir: string, count: number): Promise<MadeClass> {
  const made: MadeClass = { args: ['downloads', '--gradebook', 'export.csv'], expected: [], cells: [] }
  const policies: Record<string, object> = {}
  for (const [i, lesson] of (Object.keys(LESSONS) as LessonName[]).entries()) {
    // Canvas knows its own extensions, and leaves the marker out.
    const members = membersOf(count, UPLOADS, 7 * i)
    const uploads: Uploads = {}
    for (const member of members.filter(({ isAbsent }) => !isAbsent)) {
      const isLate = member.hours > 0 && member.decision !== 'extension'
      const prefix = `${`${member.last}${member.first}`.toLowerCase().replace(/\P{L}/gu, '')}_${isLate ? 'LATE_' : ''}${member.number}`
      Object.entries(await filesOf(member, lesson)).forEach(([name, file], n) => {
        uploads[`${prefix}_${member.number}${i}${n}_${name}`] = file
      })
    }
    write(dir, { [`downloads/GR 101-${LESSONS[lesson]} submissions.zip`]: createZip(uploads) })
    policies[lesson] = policyOf(members, { late: '50 %' })
    for (const member of members) {
      const is = expectedOf(member, () => 0.5)
      made.expected.push({ learner: nameOf(member), lesson, is, form: member.form.name })
      const cell = is === 'excused' ? 'EX' : scaled(is, i === 0 ? 12.5 : POINTS, '').replace('.', ',')
      made.cells.push({ login: member.login, column: i === 0 ? 'Say hello (902)' : 'Say goodbye', cell })
    }
  }
  const rows = membersOf(count, UPLOADS, 0).map(
    ({ first, last, number, login }) => `${last}, ${first};${number};${login};GR 101;;0,00\r\n`,
  )
  write(dir, {
    ...COURSE,
    'withheld/grading.yaml': JSON.stringify({ lessons: policies }, null, 2),
    'export.csv': `\ufeffStudent;ID;SIS Login ID;Section;Say hello (902);Current Score\r\n    Points Possible;;;;12,50;(read only)\r\n${rows.join('')}`,
  })
  return made
}

/** The download of one assignment as it comes, its grading worksheet, and a gradebook as a workbook. */
export async function moodleClass(dir: string, count: number): Promise<MadeClass> {
  const lesson = '01-hello'
  const members = membersOf(count, UPLOADS, 11)
  // Two of them have the same name.
  members[1] = { ...members[1]!, last: members[0]!.last }
  const uploads: Uploads = {}
  for (const [i, member] of members.filter(({ isAbsent }) => !isAbsent).entries()) {
    const prefix = `${nameOf(member).replace("'", '')}_${member.number}_assignsubmission`
    Object.assign(uploads, under(`${prefix}_file${['/', '_', '_/'][i % 3]}`, await filesOf(member, lesson)))
    if (i % 4 === 0) uploads[`${prefix}_onlinetext/onlinetext.html`] = '<p>Here it is.</p>'
  }
  const format = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone: 'UTC' })
  const timeOf = ({ hours }: Member): string => {
    const local = new Date(DUE + (hours + 1) * HOUR)
    return `${format.format(local)}, ${local.getUTCHours() % 12 || 12}:59 ${local.getUTCHours() < 12 ? 'AM' : 'PM'}`
  }
  const sheet = members.map((one) =>
    [
      `Participant ${one.number}`,
      nameOf(one),
      `${one.login}@school.example`,
      one.isAbsent ? 'No submission' : `Submitted for grading${one.hours > 0 ? ` - ${one.hours} hours late` : ''} - `,
      '',
      '20.00',
      'Yes',
      one.isAbsent ? '-' : timeOf(one),
      '-',
      '',
    ]
      .map((cell) => `"${cell}"`)
      .join(),
  )
  const gradebook = [
    ['First name', 'Last name', 'ID number', 'Email address', 'Assignment: Say hello (Real)', 'Course total (Real)'],
    ...members.map(({ first, last, number, login }) => [
      first,
      last,
      `00${number}`,
      `${login}@school.example`,
      '-',
      7.5,
    ]),
  ]
  write(dir, {
    ...COURSE,
    'GR101-Say hello-77.zip': createZip(uploads),
    'export.xlsx': await writeWorkbook(gradebook, { sheet: 'Grades' }).toBuffer(),
    'worksheet.csv': `\ufeffIdentifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"\n${sheet.join('\n')}\n`,
    'withheld/grading.yaml': JSON.stringify(
      { lessons: { [lesson]: policyOf(members, { penalty_per_day: '10%', out_of: 20 }) } },
      null,
      2,
    ),
  })
  const learnerOf = (member: Member, i: number): string =>
    i < 2 ? `${nameOf(member)} (00${member.number})` : nameOf(member)
  return {
    args: ['GR101-Say hello-77.zip', '--gradebook', 'export.xlsx', '--times', 'worksheet.csv'],
    expected: members.map((member, i) => ({
      learner: learnerOf(member, i),
      lesson,
      is: expectedOf(member, byDay),
      form: member.form.name,
    })),
    cells: members.map((member) => ({
      login: `${member.login}@school.example`,
      column: 'Assignment: Say hello (Real)',
      cell: scaled(expectedOf(member, byDay), 20, '-'),
    })),
  }
}

/** Commits all files of a folder at a given time, and makes it a repository if it is none. */
export function commit(repository: string, at: number): void {
  const date = new Date(at).toISOString()
  const env = {
    PATH: process.env['PATH'],
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_AUTHOR_DATE: date,
    GIT_COMMITTER_DATE: date,
    GIT_AUTHOR_NAME: 'A',
    GIT_AUTHOR_EMAIL: 'a@school.example',
    GIT_COMMITTER_NAME: 'A',
    GIT_COMMITTER_EMAIL: 'a@school.example',
  }
  for (const args of [
    ['init', '-q'],
    ['add', '-A'],
    ['commit', '-qm', 'Work'],
  ])
    execFileSync('git', args, { cwd: repository, env, stdio: 'pipe' })
}

/** Clones that are called ASSIGNMENT-LOGIN, and a roster with the logins. */
export async function gitClass(dir: string, count: number): Promise<MadeClass> {
  const lesson = '02-goodbye'
  const members = membersOf(count, REPOSITORIES, 0)
  for (const member of members.filter(({ isAbsent }) => !isAbsent)) {
    const repository = path.join(dir, 'clones', `gr101-hw2-${member.login}`)
    write(repository, await filesOf(member, lesson))
    commit(repository, DUE + member.hours * HOUR)
    // The classroom's bot commits long after the deadline.
    write(repository, { '.github/workflows/grade.yml': 'name: Grade\n' })
    commit(repository, DUE + 500 * HOUR)
  }
  write(dir, {
    ...COURSE,
    'withheld/grading.yaml': JSON.stringify(
      { lessons: { [lesson]: policyOf(members, { penalty_per_day: '10%' }) } },
      null,
      2,
    ),
    'students.csv': `username,first_name,last_name,email,section\n${members.map(({ login, first, last, number }) => `${login},${first},${last},s${number}@school.example,A\n`).join('')}`,
  })
  return {
    args: ['clones', '--roster', 'students.csv', '--lesson', `lessons/01-part/${lesson}`],
    cells: [],
    expected: members.map((member) => ({
      learner: nameOf(member),
      lesson,
      is: expectedOf(member, byDay),
      form: member.form.name,
    })),
  }
}
