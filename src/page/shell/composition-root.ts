import { createStore } from 'zustand/vanilla'
import {
  audience,
  cards as ofSite,
  front,
  loadLesson as inSite,
  puzzles,
  summary,
  title,
  versions,
  worlds,
} from 'virtual:lessons'
import lessonsWithPackages from 'virtual:lessons-with-packages'
import { computeFileEdits, type FileContent, type Files } from '../../contract/files.ts'
import { PACKAGE_LIST, type Lab } from '../../contract/lab.ts'
import type { Lesson, LessonInEdition } from '../../contract/lesson.ts'
import type { RunLink } from '../../contract/link.ts'
import type { PackUse } from '../../contract/packs.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { findClusterFile } from '../../contract/cluster-files.ts'
import type { LabReading } from '../../lab/read-lab.ts'
import { toHex } from '../../lib/bytes.ts'
import { openDatabase } from '../shared/stores/storage/database.ts'
import {
  createAnswerStorage,
  createVariantStorage,
  createLocalJournal,
  createPassJournal,
  localFolderJournal,
  localSettings,
  createActivityStorage,
  createSolvedPuzzles,
} from '../shared/stores/storage/local.ts'
import { openTabChannel } from '../shared/stores/storage/tabs.ts'
import { createPatientStorage } from '../shared/stores/storage/patient-storage.ts'
import { createStores, type StorePorts } from './stores/stores.ts'
import { pageTimers } from '../shared/hooks.tsx'
import type { RuntimeChoice } from '../lab/stores/runtime-choice.ts'
import type { ProjectStorage } from '../playground/stores/types.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { HostRuntime } from '../../runtime/remote/index.ts'
import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { askBeforeClosing } from '../device/adapters/ask-before-closing.ts'
import { findBuiltLab, cacheBuiltLab } from '../lab/adapters/built-labs.ts'
import { chosenRuntime } from '../lab/adapters/chosen-runtime.ts'
import { chosenVariant, linkedVariant } from '../lesson/adapters/chosen-variant.ts'
import { folderPicker } from '../playground/folder/adapters/folder-picker.ts'
import { hostAddress } from '../lab/adapters/host-address.ts'
import { lazyRuntime } from '../lab/adapters/lazy-runtime.ts'
import { isIsolatedPage } from '../device/offline/adapters/isolated-address.ts'
import type { ClassCourse, SchoolClient } from '../shared/stores/school/client.ts'
import type { Platform } from '../school/platform/adapters/open.ts'
import type { ComposedStores } from './OtherPages.tsx'

/** Only the page's own sandbox runs checks ahead, so this is kept up to date once that has loaded. */
const backgroundWork = createStore(() => ({ isHidden: false, isBatteryLow: false }))

/** In a school, a class's lessons lie over the site's. */
let ofClass: ClassCourse | undefined
/** A school sends no lab with a lesson. */
type WithLab = Lesson & { lab?: Lab }
const lessonOf = (id: string): Promise<WithLab & { variants?: WithLab[] }> => ofClass?.lessonOf(id) ?? inSite(id)

async function loadWorld(id: string): Promise<OutsideWorld | undefined> {
  const lessonId = ofClass?.worldOf(id) ?? id
  const load = Object.hasOwn(worlds, lessonId) ? worlds[lessonId] : undefined
  if (!load) return undefined
  const [{ handlers }, { outsideWorld }] = await Promise.all([load(), import('../../course/lesson/world.ts')])
  return outsideWorld(handlers)
}

/** Package lists of lessons that the build has checked: the sandbox has everything that they ask for. */
const fulfilled = new Set<FileContent>()
const listsIn = (files: Files): FileContent[] =>
  Object.entries(files).flatMap(([path, file]) => (PACKAGE_LIST.test(path) || /Dockerfile/.test(path) ? [file] : []))

/** `choose`: selects the learner's variant, if the lesson has several. */
async function loadLesson(id: string, choose: (variants: readonly Lesson[]) => Promise<number>): Promise<Lesson> {
  const { variants, ...first } = await lessonOf(id)
  const { lab, ...lesson } = variants ? variants[await choose(variants)]! : first
  if (!lab) return lesson
  cacheBuiltLab(lesson.start, lab)
  if (!lessonsWithPackages.includes(id))
    for (const list of listsIn({ ...lesson.start, ...lesson.solution })) fulfilled.add(list)
  return lesson
}

async function variantsOf(id: string): Promise<readonly Lesson[]> {
  const lesson = await lessonOf(id)
  return lesson.variants ?? [lesson]
}

const loadGlossary = async () => (await import('virtual:glossary')).default
const loadTexts = async () => (await import('virtual:lesson-search')).default

/**
 * Returns the lab, including the packages that its files ask for. The code for packages is loaded with the first
 * project that is not a lesson's own.
 */
async function readLab(files: Files, use: PackUse): Promise<LabReading> {
  const built = findBuiltLab(files)
  const reading = built ? { lab: built, problems: [] } : await readFilesOnce(files)
  if (!reading.lab || listsIn(files).every((list) => fulfilled.has(list))) return reading
  return {
    ...reading,
    lab: await (await import('../playground/packages/adapters/packages.ts')).withPackages(files, reading.lab, use),
  }
}

let lastRead: { files: Files; reading: LabReading } | undefined

/** An edit and the Check after it ask for the same files. */
async function readFilesOnce(files: Files): Promise<LabReading> {
  if (!lastRead || Object.keys(computeFileEdits(lastRead.files, files)).length > 0)
    lastRead = { files: { ...files }, reading: await readFiles(files) }
  return lastRead.reading
}

/** Only a project with manifests loads their reader. */
async function readFiles(files: Files): Promise<LabReading> {
  if (findClusterFile(files) !== undefined) return (await import('../../lab/read-lab.ts')).readLab(files)
  const { readServices, withoutPartial } = await import('../../lab/read-services.ts')
  return withoutPartial(readServices(files))
}

const earlierEditions = async (lesson: Lesson): Promise<LessonInEdition[]> =>
  ofClass?.earlierEditionsOf(lesson) ??
  (await import('../lab/adapters/earlier-editions.ts')).fetchEarlierEditions(lesson)

/** Returns the lesson in the variant and edition that a link was made on, or else as it is now. */
async function loadLinked(id: string, { start }: RunLink): Promise<Lesson> {
  const { computeFilesDigest } = await import('../workbench/share/adapters/run-links.ts')
  const lesson = await loadLesson(id, async (variants) => linkedVariant(variants, start, computeFilesDigest))
  if (computeFilesDigest(lesson.start) === start) return lesson
  return (await earlierEditions(lesson)).find((edition) => computeFilesDigest(edition.start) === start) ?? lesson
}

/** The composition root: the only place that chooses which implementation stands behind each port. */
export async function composeApp(platform?: Platform, school?: SchoolClient): Promise<ComposedStores> {
  ofClass = school?.course
  const cards = ofClass?.cards ?? ofSite
  const place = new URL('.', document.baseURI).pathname
  // Courses on one host share the browser's storage, and lessons of two may have the same names.
  const account = school?.store.getState().account
  const guest = title === '' || place === '/' ? '' : place
  const owner = platform?.learner ?? (account ? `school ${account.id}` : guest)
  const database = platform?.database ?? openDatabase(owner, place)
  const host = hostAddress(location.search)
  const runtime = lazyRuntime(() => ownRuntime(host))
  const elsewhere = new Map<RuntimeChoice, SandboxRuntime>()
  const runtimeAt = (place: RuntimeChoice): SandboxRuntime => {
    if (place === 'local') return runtime
    const there =
      elsewhere.get(place) ?? lazyRuntime(() => (place === 'webcontainer' ? webContainer() : hostRuntime(place)))
    elsewhere.set(place, there)
    return there
  }
  const loadOwn = async (id: string, link?: RunLink): Promise<Lesson> => {
    // The draft decides the variant, and a milestone loads the lessons whose drafts it begins with.
    await stores.schoolWork?.arrived(id)
    return link
      ? loadLinked(id, link)
      : loadLesson(id, async (variants) => {
          const chosen = createVariantStorage(owner)
          return chosenVariant(variants, {
            draft: await database.drafts.load(id).catch(() => null),
            kept: chosen.read(id),
            keep: (variant) => chosen.write(id, variant),
            draw: (below) => crypto.getRandomValues(new Uint32Array(1))[0]! % below,
          })
        })
  }
  let projects: ProjectStorage | undefined
  const openPatientStorage = (topic: string) => {
    const storage = createPatientStorage(pageTimers, openTabChannel(owner, topic))
    addEventListener('pagehide', storage.storeRefused)
    return storage
  }
  const [local, journalled] = [openPatientStorage('refused'), openPatientStorage('refused-journal')]
  const solvedPuzzles = createSolvedPuzzles(owner, local)
  const ports: StorePorts = {
    runtime,
    host: host === null ? undefined : new URL(host).host,
    hostAddress: host ?? undefined,
    joinHost: host === null ? undefined : async (listener) => (await hostRuntime(host)).attach(listener),
    // The address has named the host, so neither the lesson nor the settings choose a place.
    runtimeFor: host !== null ? undefined : (choice, tell) => chosenRuntime(choice, runtimeAt, addressFor, tell),
    readLab: (files) => readLab(files, 'lesson'),
    findBuiltLab,
    ofProjects: {
      readLab: (files) => readLab(files, 'project'),
      packages: async () => (await import('../playground/packages/adapters/package-installer.ts')).packageInstaller,
    },
    testRules: async (files, path) =>
      (await import('../../lab/prometheus/unit-tests.ts')).listRuleTestFailures(files, path),
    buildImage: async (files, folder) => (await import('../../lab/dockerfile/layers.ts')).buildImage(files, folder),
    swarmFile: () => import('../playground/breaks/adapters/swarm-file.ts'),
    composeCompletions: async () => (await import('../../lab/compose/completions.ts')).composeCompletions,
    loadWorld,
    runWorld: async (script) => (await import('../lab/adapters/edition-world.ts')).runWorld(script),
    earlierEditions,
    projectOf: async (lesson, files) =>
      (await import('../incidents/adapters/download.ts')).exportWithPostMortems(
        lesson,
        files,
        Object.hasOwn(worlds, ofClass?.worldOf(lesson.id) ?? lesson.id),
        ports.activity,
      ),
    experiments: async () => (await import('../panels/experiment/adapters/tools.ts')).experimentTools,
    locate: async (request) => (await import('../lesson/locator/adapters/locator.ts')).locateInPage(request),
    links: () => import('../workbench/share/adapters/run-links.ts'),
    drafts: database.drafts,
    progress: { ...database.progress, journal: createPassJournal(owner, journalled) },
    // A refused journal needs no bar: the draft follows it at once, and has its own warning.
    journal: createLocalJournal(owner, place, journalled),
    folders: folderPicker(window, newId),
    folderJournal: localFolderJournal,
    renderReadme: async (text) => (await import('../../course/lesson/readme.ts')).renderReadme(text),
    requestsInReadme: async (text) => (await import('../../course/lesson/readme.ts')).extractReadmeRequests(text),
    settings: localSettings,
    activity: createActivityStorage(owner, local),
    answers: createAnswerStorage(owner, local),
    solvedPuzzles,
    checkpoints: async () => (await import('../sittings/stores/checkpoint-database.ts')).openCheckpoints(owner),
    versionStorage: async () =>
      (await import('../workbench/versions/stores/version-database.ts')).openVersionDatabase(owner),
    projects: async () =>
      (projects ??= (await import('../playground/stores/project-database.ts')).openProjectDatabase(owner, ports.now)),
    scaffold: async () => (await import('../../lab/scaffold/index.ts')).scaffold,
    selfTest: async () =>
      (await import('../device/self-test/adapters/index.ts')).createSelfTest(
        ports,
        host === null ? runtime : lazyRuntime(() => ownRuntime(null)),
      ),
    importProject: async (source, watcher) =>
      (await import('../playground/import/adapters/in-page.ts')).importInPage(source, watcher),
    verifier: { loadLesson, newSandbox: () => lazyRuntime(() => ownRuntime(null)) },
    backups: async () => (await import('../device/backup/stores/backup-storage.ts')).openBackupStorage(owner),
    versions,
    tabs: openTabChannel(owner),
    platform: platform?.store,
    school,
    backgroundWork,
    timers: pageTimers,
    now: () => Date.now(),
    newId,
  }
  const stores: ComposedStores = createStores(
    { title, summary, audience, front, cards, loadLesson: loadOwn, loadGlossary, loadTexts },
    ports,
  )
  stores.lacksRoom = local.isWaiting
  askBeforeClosing(stores.progress, local.isWaiting, journalled.isWaiting)
  stores.dailyReview = async () =>
    (await import('../practice/daily/adapters/daily-review.ts')).openDailyReview(stores, ports)
  stores.noteWrongAnswer = async (...given) =>
    void (await import('../practice/daily/missed-questions.ts')).recordMissedQuestion(...given)
  stores.defences = async () => (await import('../practice/defence/adapters/open.ts')).openDefences(stores, ports)
  stores.incidents = async () => (await import('../incidents/adapters/open.ts')).openIncidents(stores, ports)
  if (puzzles) {
    stores.puzzles = {
      ...puzzles,
      countSolved: () => solvedPuzzles.read().length,
      open: async () => (await import('../practice/puzzles/adapters/puzzles.ts')).openPuzzles(cards, ports),
    }
  }
  stores.authoring = async () => (await import('../authoring/adapters/authoring.tsx')).authoringPages(stores, ports)
  await platform?.follow(cards, stores.progress, { ...ports, tabs: openTabChannel(owner), variantsOf })
  if (account) {
    const { openSchoolWork } = await import('../school/adapters/work.ts')
    stores.schoolWork = openSchoolWork(stores, { ...ports, variantsOf }, { owner, guest, place })
  }
  return stores
}

/** Returns the page's own sandbox, or the host on this machine that the page's address names. */
async function ownRuntime(host: string | null): Promise<SandboxRuntime> {
  if (host !== null) return hostRuntime(host)
  return (await import('../lab/adapters/local-runtime.ts')).localRuntime(backgroundWork)
}

const webContainer = async () => (await import('../lab/adapters/web-container.ts')).pageWebContainer()

async function hostRuntime(host: string): Promise<HostRuntime> {
  const { createHostRuntime, createWebSocketOpener } = await import('../../runtime/remote/index.ts')
  return createHostRuntime(createWebSocketOpener(host))
}

/** The address of this page's copy with the headers that a WebContainer needs. */
const addressFor = ({ reason }: RuntimeUnavailable): string =>
  reason === 'not-isolated' && !isIsolatedPage(location) ? `isolated.html${location.search}${location.hash}` : ''

/** Not crypto.randomUUID: that exists on secure origins only, and a class may well be served over plain HTTP. */
function newId(): string {
  return toHex(crypto.getRandomValues(new Uint8Array(12)))
}
