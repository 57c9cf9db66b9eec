import { isForClass } from '../../../contract/lesson.ts'
import type { CertificateApp } from '../../certificates/stores/open.ts'
import type { ReminderStore, BackupApp } from '../../device/backup/stores/reminder.ts'
import type { BackupPorts } from '../../device/backup/stores/types.ts'
import type { DefenceApp } from '../../practice/defence/stores/defences.ts'
import { inviteToDefence } from '../../practice/defence/stores/invitation.ts'
import type { IncidentApp } from '../../incidents/stores/incidents.ts'
import { inviteToIncident } from '../../incidents/stores/invitation.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'
import type { EditorPorts, EditorApp } from '../../editor/stores/ports.ts'
import { createProgress } from '../../shared/stores/progress/progress.ts'
import type { ReviewApp } from '../../practice/daily/stores/daily-review.ts'
import type { PuzzleApp } from '../../practice/puzzles/stores/puzzles.ts'
import { createSettings } from '../../shared/stores/settings.ts'
import type { ExamApp } from '../../school/stores/exam.ts'
import type { SittingApp } from '../../sittings/stores/open.ts'
import { addStudyDays, readStudyDays, toLocalDay } from '../../shared/stores/progress/study-days.ts'
import type { Course } from '../../shared/stores/app-stores.ts'
import type { HostPorts, HostApp } from '../../device/places/stores/hosted-lab.ts'
import type { SelfTestPorts, SelfTestApp } from '../../device/self-test/stores/self-test.ts'
import type { PlaygroundApp } from '../../playground/stores/ports.ts'
import type { UnfinishedApp } from '../../course/stores/unfinished.ts'
import type { SittingPorts } from '../../sittings/stores/ports.ts'

export type StorePorts = EditorPorts & SittingPorts & HostPorts & SelfTestPorts & BackupPorts

type LearningApp = ReviewApp & DefenceApp & PuzzleApp & SittingApp & IncidentApp & CertificateApp & ExamApp
type ToolsApp = EditorApp & PlaygroundApp & HostApp & SelfTestApp & BackupApp

export type PageStores = LearningApp & ToolsApp & Pick<UnfinishedApp, 'workFinder'>

/** Code that the first page does not need is loaded when first used. */
const own = () => import('../../lesson/stores/open-lesson.ts')
const shared = () => import('../../playground/stores/open-shared-link.ts')
const transfer = () => import('../../device/backup/stores/progress-transfer.ts')

export function createStores(course: Course, ports: StorePorts): PageStores {
  const settings = createSettings(ports.settings)
  const noteStudy = () => addStudyDays(ports.activity, [toLocalDay(ports.now())])
  const progress = createProgress(ports.progress, ports.now, course.cards, ports.timers, noteStudy)
  /** A lesson opens only after the last one has been saved, because both may be the same lesson. */
  let closing: Promise<void> = Promise.resolve()
  /** The learner's work that a shared run's files have replaced, by lesson. It can be brought back. */
  const replaced = new Map<string, Draft>()

  const whenClosed = async <Stores extends LessonStores>(open: () => Promise<Stores>): Promise<Stores> => {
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

  const app: PageStores = {
    title: course.title ?? '',
    summary: course.summary ?? '',
    front: course.front ?? {},
    isForClass: isForClass(course),
    // [D26] A school or a learning platform grades every lesson, so nobody tests out there.
    cards: ports.school || ports.platform ? course.cards.map(({ testsOut: _testsOut, ...card }) => card) : course.cards,
    host: ports.host ?? null,
    hostAddress: ports.hostAddress ?? null,
    platform: ports.platform ?? null,
    school: ports.school ?? null,
    settings,
    progress,
    storeOf<Store>(create: (app: PageStores, ports: BasePorts) => Store) {
      if (!late.has(create)) late.set(create, create(app, ports))
      return late.get(create) as Store
    },
    answers: ports.answers ?? null,
    async saveProgress(warn) {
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
    openLab: whenClosed,
    followUp: (lesson, passed) => ({
      ...(!ports.school &&
        inviteToIncident(
          course.cards.find(({ id }) => id === lesson.id),
          passed,
          ports.activity,
        )),
      ...inviteToDefence(lesson, passed),
    }),
    async latestSitting(lesson, isDaily) {
      const { sitting } = lesson
      if (sitting === undefined) return null
      const latest = await (
        await import('../../sittings/stores/open.ts')
      ).findLatestSitting({ ...lesson, sitting }, isDaily, {
        settings,
        progress,
        ports,
      })
      return { ...latest, open: () => whenClosed(latest.open) }
    },
    async schoolExam(lesson, classId) {
      const exam = (await import('../../school/stores/exam.ts')).schoolExam(lesson, classId, {
        settings,
        progress,
        ports,
      })
      return { ...exam, open: (...given) => whenClosed(() => exam.open(...given)) }
    },
    finishedSitting: async (id) =>
      new (await import('../../sittings/stores/saved-sitting.ts')).KeptSitting(ports.activity, id).finished(),
    loadIncidents: async () =>
      (await import('../../sittings/stores/incident-history.ts')).readIncidents(ports.activity),
    workFinder: async () => (await import('../../home/stores/find-work.ts')).createWorkFinder(app, ports),
    studyDays: () => readStudyDays(ports.activity),
    certificates: async () => (await import('../../certificates/stores/open.ts')).openCertificates(course, ports),
    projects,
    scaffold: ports.scaffold ?? (() => Promise.reject(new Error('This site has no project templates.'))),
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
