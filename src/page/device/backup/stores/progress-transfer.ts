import { canonicalJson } from '../../../../lib/canonical-json.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { STORAGE_FULL_MESSAGE, draftsFromPassedWork, readDraft, restoreDraft } from './drafts.ts'
import { backUpOpenIncidents, restoreOpenIncident, restorePostMortem } from './incidents.ts'
import { backUpProjects, restoreProject } from './projects.ts'
import { backUpSettings, restoreSettings } from './settings.ts'
import { backUpSitting, getSittingName, restoreSitting } from './sittings.ts'
import { TODAY } from '../../../sittings/stores/saved-sitting.ts'
import type { RestoreResult, BackupPorts } from './types.ts'
import { keepAsVersion, restoreVersions } from './versions.ts'
import type { LessonCard } from '../../../shared/stores/contract.ts'
import { toDraftId } from '../../../playground/stores/ids.ts'
import type { Projects } from '../../../playground/stores/types.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { readProgress, writeProgress, type ProgressFile } from './progress-file.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { isSharedLessonId } from '../../../shared/stores/reserved-lesson-ids.ts'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import { readIncidents, recordIncident } from '../../../sittings/stores/incident-history.ts'
import { readPostMortems } from '../../../incidents/stores/log.ts'
import { addStudyDays, readStudyDays } from '../../../shared/stores/progress/study-days.ts'

interface App {
  cards: readonly LessonCard[]
  progress: ProgressStore
  settings: SettingsStore
  projects(): Promise<Projects>
}

/** The drafts of sittings and projects are backed up with those. */
const isLesson = (id: string): boolean => id.includes('/') && !id.includes('@') && !id.startsWith(toDraftId(''))

/** [K18] Returns all of the learner's work as the text of a backup. `warn` is told why a part could not be read. */
export async function saveProgress(app: App, ports: BackupPorts, warn = (_problem: string) => {}): Promise<string> {
  const [browser, drafted] = await Promise.all([ports.backups?.(), ports.drafts.ids?.().catch(() => [])])
  const ids = [...new Set([...app.cards.map(({ id }) => id), ...(drafted ?? []), ...(browser?.names() ?? [])])]
  const lessons = ids.filter(isLesson)
  await readOtherTabs(app, ports)
  const [drafts, sittings, projects, versions] = await Promise.all([
    Promise.all(lessons.map((id) => readDraft(id, ports, warn))),
    Promise.all([...lessons, TODAY].map((name) => backUpSitting(name, ports, warn))),
    app
      .projects()
      .then(backUpProjects)
      .catch((error: unknown) => void warn(getErrorMessage(error))),
    ports
      .versionStorage()
      .then((storage) => storage.all())
      .catch(() => void warn(STORAGE_FULL_MESSAGE)),
  ])
  const content: ProgressFile = {
    lessons: Object.values(app.progress.getState().byLesson),
    drafts: drafts.filter((draft) => draft !== null),
    versions: versions ?? [],
    projects: projects ?? [],
    sittings: sittings.filter((sitting) => sitting !== null),
    incidents: readIncidents(ports.activity),
    openIncidents: await backUpOpenIncidents(ports, warn),
    postMortems: readPostMortems(ports.activity),
    studyDays: readStudyDays(ports.activity),
    puzzles: ports.solvedPuzzles?.read() ?? [],
    answers: lessons.flatMap((lessonId) => {
      const answers = ports.answers?.read(lessonId) ?? []
      return answers.length === 0 ? [] : [{ lessonId, answers }]
    }),
    variants: lessons.flatMap((lessonId) => {
      const variant = browser?.variants.read(lessonId)
      return typeof variant === 'number' ? [{ lessonId, variant }] : []
    }),
    settings: backUpSettings(app.settings.getState()),
  }
  return writeProgress(content, ports.now())
}

/** Merging changes the order of the keys. */
const differsFrom = (byLesson: Readonly<Record<string, LessonProgress>>, one: LessonProgress): boolean =>
  canonicalJson(one) !== canonicalJson(byLesson[one.lessonId])

/** Other tabs may have stored results since this one read them. */
async function readOtherTabs({ progress }: App, ports: BackupPorts): Promise<void> {
  const { byLesson, merge } = progress.getState()
  const stored = await ports.progress.load().catch(() => [])
  await merge(stored.filter((one) => differsFrom(byLesson, one)))
}

/** [K19] Merges a backup into this browser's work, and replaces none of that. Rejects if the text is not a backup. */
export async function loadProgress(text: string, app: App, ports: BackupPorts): Promise<RestoreResult> {
  const file = readProgress(text)
  const { lessons, drafts } = file
  const named = new Set([...lessons, ...drafts].map(({ lessonId }) => lessonId))
  const results = lessons.filter((one) => differsFrom(app.progress.getState().byLesson, one)).length
  const restored: RestoreResult = {
    ...{ results, files: [], kept: [], projects: [], copies: [], sittings: [], incidents: 0, studyDays: 0 },
    ...{ puzzles: 0, versions: [], answers: [], keptAnswers: [], damaged: file.damaged, problem: '' },
    postMortems: 0,
    openIncident: null,
    unknown: [...named].filter((id) => !isSharedLessonId(id) && !app.cards.some((card) => card.id === id)),
    hasSettings: restoreSettings(file.settings, app.settings),
  }
  /** If one item cannot be stored, the others are still restored. */
  async function each<T>(items: readonly T[], restore: (item: T) => Promise<void> | void): Promise<void> {
    for (const item of items) {
      try {
        await restore(item)
      } catch (error) {
        restored.problem = getErrorMessage(error)
      }
    }
  }

  await app.progress.getState().merge(lessons)
  if (lessons.length > 0 && app.progress.getState().problem !== '') restored.problem = STORAGE_FULL_MESSAGE
  // The passed work of a sitting is its record, which no editor opens.
  const edited = lessons.filter(({ lessonId }) => !app.cards.some(({ id, isSitting }) => isSitting && id === lessonId))
  await each(file.versions, async (versions) => {
    if (await restoreVersions(versions, ports)) restored.versions.push(versions.lessonId)
  })
  await each([...drafts, ...draftsFromPassedWork(edited, drafts)], async (draft) => {
    const outcome = await restoreDraft(draft, ports)
    if (outcome === 'kept') await keepAsVersion(draft, ports)
    if (outcome !== 'same') (outcome === 'kept' ? restored.kept : restored.files).push(draft.lessonId)
  })
  await each(file.projects, async (one) => restoreProject(one, await app.projects(), await ports.links(), restored))
  await each(file.sittings, async (sitting) => {
    const outcome = await restoreSitting(sitting, ports)
    if (outcome !== null) restored.sittings.push({ name: getSittingName(sitting.record), outcome })
  })
  await each(file.incidents, (incident) => {
    const has = () =>
      readIncidents(ports.activity).some((own) => own.day === incident.day && own.passed >= incident.passed)
    if (has()) return
    recordIncident(ports.activity, incident)
    if (!has()) throw new Error(STORAGE_FULL_MESSAGE)
    restored.incidents++
  })
  await each(file.postMortems, (postMortem) => {
    if (restorePostMortem(postMortem, ports)) restored.postMortems++
  })
  await each(file.openIncidents, async (incident) => {
    restored.openIncident = await restoreOpenIncident(incident, ports)
  })
  const daysBefore = readStudyDays(ports.activity).length
  if (!addStudyDays(ports.activity, file.studyDays)) restored.problem = STORAGE_FULL_MESSAGE
  restored.studyDays = readStudyDays(ports.activity).length - daysBefore
  const solved = new Set(ports.solvedPuzzles?.read())
  restored.puzzles = new Set(file.puzzles.filter((id) => !solved.has(id))).size
  if (restored.puzzles > 0 && !ports.solvedPuzzles?.add(file.puzzles)) restored.problem = STORAGE_FULL_MESSAGE
  await each(file.answers, ({ lessonId, answers }) => {
    const own = ports.answers?.read(lessonId) ?? []
    if (answers.every((answer) => own.includes(answer))) return
    // A union could give one question two answers.
    if (!own.every((answer) => answers.includes(answer))) return void restored.keptAnswers.push(lessonId)
    if (ports.answers?.write(lessonId, answers) === false) throw new Error(STORAGE_FULL_MESSAGE)
    restored.answers.push(lessonId)
  })
  await each(file.variants, async ({ lessonId, variant }) => {
    const variants = (await ports.backups?.())?.variants
    if (variants?.read(lessonId) === undefined) variants?.write(lessonId, variant)
  })
  return restored
}
