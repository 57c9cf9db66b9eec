import { EXAM } from '../tiny-exam.ts'
import { workOf } from './model-groups.ts'
import { eveningOf, noRecords, type HandIn, type Learner, type Lesson, type Rules } from './model.ts'

export const NAMES = ['Learner One', 'Learner Two', 'Learner Three']

/** `subject`: who they are to the platform. `id`: their account, while the school has one. */
export interface Account {
  name: string
  subject: string
  id: string | null
  isDeleted: boolean
  /** The name of the section in which the platform has them. */
  home: string
}

/** What one section has of somebody. Every section has one for everybody. */
export interface Student extends Learner {
  account: Account
  place: 'none' | 'member' | 'removed' | 'moved'
}

export interface Section {
  name: string
  /** The start of its routes. */
  path: string
  /** Each section has its own copies, which agree on what the course says. */
  lessons: Lesson[]
  students: Student[]
  handIns: HandIn[]
  dropLowest: number
  holdsCertificate: boolean
}

export const lessonCalled = (key: string, id: string, rules: Partial<Rules>): Lesson => ({
  ...{ key, id, isServed: true, extra: 0, version: 0, named: {}, own: null },
  ...{ ownScheme: {}, withdrawn: null, rubric: null },
  yamlScheme: { weight: 1, counts: 'normal', release: 'at-once', isGroupWork: key === 'b' },
  yaml: { opens: null, due: null, late: 1, penaltyPerDay: 0, attempts: null, ...rules },
})

export function sectionCalled(name: string, accounts: readonly Account[]): Section {
  const section: Section = {
    ...{ name, path: '', dropLowest: 0, holdsCertificate: false, handIns: [] },
    lessons: [
      lessonCalled('a', '01-homework/01-a', { due: eveningOf(21), attempts: 1 }),
      lessonCalled('b', '01-homework/02-b', { due: eveningOf(22), late: 0.5 }),
      lessonCalled('exam', EXAM, { attempts: 1 }),
    ],
    students: accounts.map((account) => ({
      ...{ name: account.name, account, place: 'none', ...noRecords() },
      get work() {
        return workOf(section, this)
      },
    })),
  }
  return section
}

/** Gives the section `to` what the course says about the lessons of `from`. */
export function shareCourse(from: Section, to: Section): void {
  for (const [i, { id, isServed, extra, version, yaml, named, yamlScheme }] of from.lessons.entries())
    Object.assign(to.lessons[i]!, { id, isServed, extra, version, yaml, named, yamlScheme })
}

/** Whether a section keeps grades of theirs once they have left it. */
export const hasRecords = ({ work, decided }: Learner): boolean =>
  Object.values(work).flat().length + Object.keys(decided).length > 0
