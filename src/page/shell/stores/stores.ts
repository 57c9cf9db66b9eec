import type { ComponentType } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import type { Scaffold } from '../../../contract/scaffold.ts'
import type { PuzzleOffer } from '../../../contract/review.ts'
import { isForClass, type Audience } from '../../../contract/lesson.ts'
import type {
  Folder,
  Glossary,
  Lesson,
  LessonCard,
  LessonSearchText,
  ProseSection,
  RunLink,
} from '../../shared/stores/contract.ts'
import type { Certificates } from '../../certificates/stores/open.ts'
import type { ReminderStore } from '../../device/backup/stores/reminder.ts'
import type { RestoreResult } from '../../device/backup/stores/types.ts'
import type { Defences } from '../../practice/defence/stores/defences.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import type { PlatformStore } from '../../shared/stores/learning-platform.ts'
import type { Projects } from '../../playground/stores/types.ts'
import type { AnswerStorage, ComposeWords, FolderPicker, StorePorts } from '../../shared/stores/ports.ts'
import { createProgress, type ProgressStore } from '../../shared/stores/progress/progress.ts'
import type { DailyReview } from '../../practice/daily/stores/daily-review.ts'
import type { Puzzles } from '../../practice/puzzles/stores/puzzles.ts'
import type { SchoolClient } from '../../shared/stores/school/client.ts'
import type { SchoolWork } from '../../shared/stores/school/work.ts'
import { createSettings, type SettingsStore } from '../../shared/stores/settings.ts'
import type { ExamSeat } from '../../school/stores/exam.ts'
import type { Incident } from '../../sittings/stores/incident-history.ts'
import type { FinishedSitting } from '../../sittings/stores/saved-sitting.ts'
import type { Seat } from '../../sittings/stores/open.ts'
import { noteStudyDays, readStudyDays } from '../../shared/stores/progress/study-days.ts'

/** The stores that exist as long as the page. */
export interface AppStores {
  /** The course's name; '' if it has none. */
  title: string
  /** Describes the course in a sentence; '' if it has no description. */
  summary: string
  /** The course is meant for a class, not for self-study. */
  isForClass: boolean
  cards: readonly LessonCard[]
  /** The host on this machine that runs the labs, such as localhost:4180; null if this tab runs them. */
  host: string | null
  /** The host's full address. The page does not connect to it until the learner has agreed. */
  hostAddress: string | null
  /** The learning platform that has opened the page; null if the learner opened it. */
  platform: PlatformStore | null
  /** The school that serves the page; null on a static site. */
  school: SchoolClient | null
  /** Only where somebody has signed in to a school. */
  schoolWork?: SchoolWork
  /** The composition root adds it. Loaded when first used. */
  dailyReview?: () => Promise<DailyReview>
  /** The same for defences. */
  defences?: () => Promise<Defences>
  /** The same, if the site has puzzles. */
  puzzles?: PuzzleOffer & { countSolved(): number; open(): Promise<Puzzles> }
  /** The same for the pages that write lessons and open other people's. */
  authoring?: () => Promise<{ default: ComponentType }>
  settings: SettingsStore
  progress: ProgressStore
  /** Returns the page's one store that `create` makes. Its code can so load with the screens that use it. */
  storeOf<Store>(create: (app: AppStores, ports: StorePorts) => Store): Store
  answers: AnswerStorage | null
  /** Whether answers, puzzles or days of study wait for room in the browser. The composition root adds it. */
  lacksRoom?: StoreApi<boolean>
  /** Write and restore a backup of all the learner's work. `warn` is told why a part of it could not be read. */
  saveProgress(warn?: (problem: string) => void): Promise<string>
  loadProgress(text: string): Promise<RestoreResult>
  /** How safe the work is in this browser, and how much of it has no backup. Loaded when first used. */
  reminder(): Promise<ReminderStore | null>
  /** `link`: loads the variant of the lesson on which the link was made, instead of the learner's own. */
  loadLesson(id: string, link?: RunLink): Promise<Lesson>
  /** Load the texts around the lessons (glossary, openings of parts) and the text of all lessons, when first used. */
  loadGlossary(): Promise<Glossary>
  loadTexts(): Promise<LessonSearchText[]>
  /** The words that a lab's Compose file may contain; null if they are not available. */
  composeCompletions: (() => Promise<ComposeWords>) | null
  /** Opens the learner's own work on a lesson. With a link, replays somebody's run of it read-only. */
  openLesson(lesson: Lesson, link?: RunLink): Promise<LessonStores>
  /** The learner's place in a drill or an exam, or in today's incident of that lesson; null for other lessons. */
  seatAt(lesson: Lesson, isDaily: boolean): Promise<Seat | null>
  /** The same for an exam that the school deals to this class. */
  examSeat(lesson: string, classId: string): Promise<ExamSeat>
  /** The learner's last sitting of a lesson, if it was handed in. The course need not have the lesson any more. */
  finishedSitting(lessonId: string): Promise<FinishedSitting | null>
  /** The incidents of the day that the learner has handed in, latest first. */
  loadIncidents(): Promise<Incident[]>
  /** The days on which the page has seen the learner study. The dates of their results may add others. */
  studyDays(): string[]
  /** Makes and verifies certificates of self-study. Loaded when first used. */
  certificates(): Promise<Certificates>
  /** The ways to open a folder on the learner's machine. */
  folders: FolderPicker
  openFolder(folder: Folder): Promise<LessonStores>
  /** The playground's projects. Loaded when first used. */
  projects(): Promise<Projects>
  openProject(id: string): Promise<LessonStores>
  /** Writes the files of templates and of "Add". Loaded when first used. */
  scaffold(): Promise<Scaffold>
  selfTest: StorePorts['selfTest']
  importProject: StorePorts['importProject']
  /** Renders a README as safe HTML, in sections. */
  renderReadme(text: string): Promise<ProseSection[]>
  /** The lab that the host runs from its own folder; null where the page has no host. */
  openHosted: (() => Promise<LessonStores>) | null
  /** Opens somebody's folder or project from a link. `waits`: its lab does not start until the reader starts it. */
  openSharedFolder(link: RunLink, how?: { waits: boolean }): Promise<LessonStores>
  /** Reads the part of a link after /run/. Rejects with an error that has a `help`. */
  readLink(text: string): Promise<RunLink>
}

export interface Course {
  title?: string
  summary?: string
  /** As in course.yaml. By default, a course with a title of its own is for a class. */
  audience?: Audience | undefined
  cards: readonly LessonCard[]
  loadLesson(id: string, link?: RunLink): Promise<Lesson>
  loadGlossary?(): Promise<Glossary>
  loadTexts?(): Promise<LessonSearchText[]>
}

/** Code that the first page does not need is loaded when first used. */
const own = () => import('../../lesson/stores/open-lesson.ts')
const shared = () => import('../../playground/stores/open-shared-link.ts')
const transfer = () => import('../../device/backup/stores/progress-transfer.ts')

export function createStores(course: Course, ports: StorePorts): AppStores {
  const settings = createSettings(ports.settings)
  const progress = createProgress(ports.progress, ports.now, course.cards, ports.timers)
  noteStudyDays(progress, ports.sittings, ports.now)
  /** A lesson opens only after the last one has been saved, because both may be the same lesson. */
  let closing: Promise<void> = Promise.resolve()
  /** The learner's work that a shared run's files have replaced, by lesson. It can be brought back. */
  const replaced = new Map<string, Draft>()

  const whenClosed = async (open: () => Promise<LessonStores>): Promise<LessonStores> => {
    await closing
    const stores = await open()
    return { ...stores, dispose: () => (closing = stores.dispose().finally(ports.runtime.release)) }
  }

  const projects = async () => {
    await closing
    return (await import('../../playground/stores/projects.ts')).createProjects(await ports.projects(), ports)
  }

  const backedUp = { cards: course.cards, progress, settings, projects }
  const late = new Map<unknown, unknown>()
  let reminder: Promise<ReminderStore> | undefined

  const { host, joinHost } = ports
  const hosted =
    host === undefined || joinHost === undefined
      ? null
      : async () =>
          (await import('../../device/places/stores/hosted-lab.ts')).openHosted(host, joinHost, settings, ports)

  const app: AppStores = {
    title: course.title ?? '',
    summary: course.summary ?? '',
    isForClass: isForClass(course),
    // [D26] A school or a learning platform grades every lesson, so nobody tests out there.
    cards: ports.school || ports.platform ? course.cards.map(({ testsOut: _testsOut, ...card }) => card) : course.cards,
    host: ports.host ?? null,
    hostAddress: ports.hostAddress ?? null,
    platform: ports.platform ?? null,
    school: ports.school ?? null,
    settings,
    progress,
    storeOf<Store>(create: (app: AppStores, ports: StorePorts) => Store) {
      if (!late.has(create)) late.set(create, create(app, ports))
      return late.get(create) as Store
    },
    answers: ports.answers ?? null,
    async saveProgress(warn = () => {}) {
      await closing
      return (await transfer()).saveProgress(backedUp, ports, warn)
    },
    async loadProgress(text) {
      await closing
      return (await transfer()).loadProgress(text, backedUp, ports)
    },
    async reminder() {
      const [browser, { createReminder }] = await Promise.all([
        ports.backups?.(),
        import('../../device/backup/stores/reminder.ts'),
      ])
      return browser === undefined ? null : (reminder ??= createReminder(browser, ports.now))
    },
    loadLesson: course.loadLesson,
    loadGlossary: course.loadGlossary ?? (async () => ({ terms: [], openings: [], objectives: {} })),
    loadTexts: course.loadTexts ?? (async () => []),
    composeCompletions: ports.composeCompletions ?? null,
    folders: ports.folders,
    readLink: async (text) => (await ports.links()).readLink(text),
    openLesson: (lesson, link) =>
      whenClosed(() =>
        link === undefined
          ? own().then(async ({ openLesson, withReplaced }) =>
              withReplaced(await openLesson(lesson, course, settings, progress, ports), replaced),
            )
          : shared().then(({ openShared }) =>
              openShared(lesson, link, settings, ports, { onReplaced: (own) => replaced.set(lesson.id, own) }),
            ),
      ),
    async seatAt(lesson, isDaily) {
      const { sitting } = lesson
      if (sitting === undefined) return null
      const seat = await (
        await import('../../sittings/stores/open.ts')
      ).createSeat({ ...lesson, sitting }, isDaily, {
        settings,
        progress,
        ports,
      })
      return { ...seat, open: () => whenClosed(seat.open) }
    },
    async examSeat(lesson, classId) {
      const seat = (await import('../../school/stores/exam.ts')).examSeat(lesson, classId, {
        settings,
        progress,
        ports,
      })
      return { ...seat, open: (...given) => whenClosed(() => seat.open(...given)) }
    },
    finishedSitting: async (id) =>
      new (await import('../../sittings/stores/saved-sitting.ts')).KeptSitting(ports.sittings, id).finished(),
    loadIncidents: async () =>
      (await import('../../sittings/stores/incident-history.ts')).readIncidents(ports.sittings),
    studyDays: () => readStudyDays(ports.sittings),
    certificates: async () => (await import('../../certificates/stores/open.ts')).openCertificates(course, ports),
    projects,
    scaffold: ports.scaffold ?? (() => Promise.reject(new Error('This page has no templates.'))),
    selfTest: ports.selfTest,
    importProject: ports.importProject,
    renderReadme: ports.renderReadme,
    openProject: (id) =>
      whenClosed(async () =>
        (await import('../../playground/stores/open.ts')).openProject(id, {
          projects: await projects(),
          loadLesson: course.loadLesson,
          settings,
          ports: { ...ports, ...ports.ofProjects },
        }),
      ),
    openHosted: hosted === null ? null : () => whenClosed(hosted),
    openSharedFolder: (link, how) =>
      whenClosed(async () =>
        (await shared()).openSharedFolder(link, settings, { ...ports, ...ports.ofProjects }, course.loadLesson, how),
      ),
    openFolder: (folder) =>
      whenClosed(async () =>
        (await import('../../playground/folder/stores/open.ts')).openFolder(folder, settings, {
          ...ports,
          ...ports.ofProjects,
        }),
      ),
  }
  return app
}
