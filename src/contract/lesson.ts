import type { Lab, SourceProblem } from './lab.ts'
import type { Edition } from './edition.ts'
import type { DrawnFigure } from './figure.ts'
import type { Files } from './files.ts'
import type { HelpStep } from './help.ts'
import type { TextLanguage } from './language.ts'
import type { Review } from './review.ts'
import type { SavedFault, SavedRequest } from './saved-actions.ts'
import type { SittingRules, WrongRepair } from './sitting.ts'
import type { Cue } from './lesson-script.ts'
import type { LessonStep, Prediction } from './lesson-steps.ts'
import type { AdvancedControl, Layout } from './workbench.ts'

export type { SavedFault, SavedRequest }

/** A lesson as the page and the grader use it. src/course/lesson makes it from a folder lessons/NN-part/NN-lesson/. */
export interface Lesson {
  /** Folder path under lessons/, e.g. 04-resilience/01-timeouts, whichever part a course puts the lesson in. */
  id: string
  part: { id: string; title: string; order: number; topics?: string[]; language?: TextLanguage }
  order: number
  title: string
  summary: string
  objectives: string[]
  /** [D72] Of its title and its text, if its course declares one. */
  language?: TextLanguage
  minutes: number
  /** The edition of its course that added it, as a date (course-editions.ts). Absent if the first had it. */
  added?: string
  /** The id of the lesson whose second half it once was. */
  splitFrom?: string
  /** [D24] A check that came here from that lesson. A result of that lesson which has it is from before the split. */
  movedCheck?: string
  /** It is further study, beside the core path of its course. */
  isFurther?: true
  /** [D25] The editions with which it joined or left the core path. */
  pathChanges?: string[]
  /** [D26] Whoever passes it needs no other core lesson of its part. */
  testsOut?: true
  /** [D27] The short course of its course has it. */
  isInShortCourse?: true
  /** Of the drill that ends the short course: the tasks for which that prepares. */
  shortCourseTasks?: string[]
  /** [D31] The on-call path of its course has it. */
  isOnCall?: true
  /** [A26] What a certificate names for it, in the words of its course's `skills`. */
  skills?: string[]
  /** No record, certificate or badge requires it. */
  isOptional?: true
  /** Where the lesson's labs run unless the learner chooses otherwise; by default in the page's own sandbox. */
  runtime?: RuntimeKind
  /** The layout that the lesson opens in. */
  layout?: Layout
  /** Controls that earlier lessons hide. */
  introduces?: AdvancedControl[]
  /** Files that are open at first, in order. The first is in front. */
  open: string[]
  /** [D14] For a lesson of a course: the id of its edition, which work records. */
  edition?: string
  seeds: number[]
  /** [T7] Whether the machines differ when work is graded. They do unless this is false. */
  machinesDiffer?: boolean
  points: number
  /** [G23] The checks that the starter already passes. Absent if the course lets the starter earn points. */
  guards?: string[]
  /** The learner's initial files, laid over the template. */
  start: Files
  /** Overlay that passes every check. */
  solution: Files
  /** [G80] The further files of the starter in which a learner's edits count. Absent if only the solution's do. */
  editable?: string[]
  /** [G85] The files and folders that the author has locked, if there are any. */
  locked?: string[]
  /** [D11] Set in a site without solutions. `solution` still names its files, but they are empty. */
  hidesSolution?: true
  /** [U80] The last step of help, if the course chooses one. */
  help?: HelpStep
  checks: Record<string, string>
  /** Set if the lesson is a milestone of a project. */
  milestone?: Milestone
  /** Set for a drill or an exam. Its tasks take the place of a solution and of checks. */
  sitting?: SittingRules
  /** Saved requests for the HTTP client. */
  requests: SavedRequest[]
  /** Faults offered with one click. */
  faults: SavedFault[]
  /** The text as safe HTML (markdown-it with html:false), split into sections at its h2 headings. */
  prose: ProseSection[]
  /** Exercises that are ticked off automatically, in the order of the text. */
  steps?: LessonStep[]
  /** In the order of the text. */
  predictions?: Prediction[]
  /** [D90] Present if the text has figures. It holds, by their ids, those that are no files of a site. */
  figures?: Record<string, DrawnFigure>
  sources: { title: string; url: string }[]
  /** The name of the lesson's course, if it has one. */
  course?: string
  /** Where to report problems with the course: a mailto: address, or the URL of an issue tracker's form. */
  reports?: string
}

/** A lesson as it is now, or in an earlier edition, which adds these keys. */
export type LessonInEdition = Lesson & Partial<Pick<Edition, 'isUnnamed' | 'world' | 'names'>>

/**
 * [D16] What a lesson has as one milestone of a project: a system that learners write themselves, and keep from one
 * lesson to the next. The lesson's `start` holds only what every learner is given. Its `solution` and `checks` include
 * those of the earlier milestones.
 */
export interface Milestone {
  /** The ids of the earlier milestones, the latest first. */
  earlier: string[]
  /** The model solution of the previous milestone. Empty for the first, and in a site without solutions. */
  model: Files
  /** The names of the checks that come from earlier milestones. */
  inherited: string[]
}

/** [A17] Whom a course's site is for. Only learners in a class read about instructors. */
export const AUDIENCES = ['class', 'self-study'] as const
export type Audience = (typeof AUDIENCES)[number]

/** Where a lab can run: in the page's own sandbox, or in a WebContainer. */
export type RuntimeKind = 'local' | 'webcontainer'

export interface ProseSection {
  id: string
  /** [D71] Its id in a to z alone, if that differs. Earlier addresses have it. */
  formerId?: string
  title: string
  html: string
  language?: TextLanguage
}

/** What the index needs to show a lesson's card. */
export type LessonCard = Pick<
  Lesson,
  | 'id'
  | 'part'
  | 'order'
  | 'title'
  | 'summary'
  | 'language'
  | 'minutes'
  | 'points'
  | 'introduces'
  | 'added'
  | 'splitFrom'
  | 'movedCheck'
  | 'isFurther'
  | 'pathChanges'
  | 'testsOut'
  | 'isInShortCourse'
  | 'isOnCall'
  | 'isOptional'
> & {
  /** The lesson is a drill or an exam. */
  isSitting?: true
  /** [SC103] The instructor of a school's class has added it. */
  isOfClass?: true
  /** It is an exam with a certificate of its own. */
  isExam?: true
  /** The incident of the day is drawn from this lesson. */
  daily?: true
  /** [IP6] It is a milestone, after the first, in whose project the lab can make incidents. */
  hasIncidents?: true
  /** How many of its checks are guards, if any. */
  guardCount?: number
}

export interface Mutant {
  name: string
  /** The files in which it differs from the solution. */
  overlay: Files
  /** Names of the checks that must fail. All others must pass. */
  fails: string[]
  /** Text that the shown hint must contain. */
  hint: string
}

export interface LoadedLesson {
  lesson: Lesson
  mutants: Mutant[]
  harmless?: HarmlessMutation[]
  /** What mutants are to other lessons, these are to a sitting. */
  wrongRepairs?: WrongRepair[]
  /** What a learner does who follows its text. */
  script?: Cue[]
  /** Pull requests against its solution. */
  reviews?: Review[]
  lab: Lab | null
  problems: SourceProblem[]
  /** Those of the problems that also prevent grading. A mistake in the text or in a mutant does not. */
  fatal: SourceProblem[]
  /** For a built-in lesson in another course: that course's lessons/. */
  chosenBy?: string
  /** The lessons that the text links to, but that the course leaves out. */
  unlinked?: string[]
  /** What the lesson's part is about: the text of its first page. */
  opening?: ProseSection[]
  /** The images of the lesson's text, by their paths in its folder. The page finds them under lessons/ID/. */
  images?: Files
  /** [D14] For a lesson of a course: its edition as it is now, whether that is archived, and the others, latest first. */
  current?: Edition
  isArchived?: boolean
  earlier?: Edition[]
  /** If the lesson differs between learners: all its variants. The first is this one. */
  variants?: LoadedLesson[]
  /** The values that this variant has drawn, by their names. */
  drawn?: Record<string, string>
}

/** A lesson as a site has it. `lab` is the lab in the files that the learner starts with. */
export type LessonInPage = Lesson & { lab: Lab; variants?: (Lesson & { lab: Lab })[] }

/** [G6] A generated mutant that may pass the checks, and the line of mutants/harmless.yaml that says so. */
export interface HarmlessMutation {
  name: string
  line: number
}

/** Whether a course has an instructor who grades its learners' work. */
export const isForClass = ({
  audience,
  title,
}: {
  audience?: Audience | undefined
  title?: string | undefined
}): boolean => (audience ? audience === 'class' : Boolean(title))
