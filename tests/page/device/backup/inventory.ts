/**
 * Everything that the page stores in the browser, by the start of its key or by its database's name. Whatever a backup
 * does not hold needs a reason.
 */
const IN_BACKUP = [
  'faultline', // the database of lessons: drafts and results
  'faultline-projects',
  'faultline-versions',
  'faultline:journal',
  'faultline:passes', // until the database has them
  'faultline:sitting', // records, clocks, the history of incidents and the days of study
  'faultline:answers',
  'faultline:puzzles',
  'faultline:variant',
  'faultline:settings',
]

const NOT_IN_BACKUP: Record<string, string> = {
  'faultline-checkpoints': 'a cache: a sitting can be replayed from its record',
  'faultline-sandbox': 'a cache: the snapshot that this browser made',
  'faultline-page': 'a cache: the page, for working offline',
  'faultline-labs': 'a cache: the sandbox, for working offline',
  'faultline-packages': 'a cache: the lock file of each project says how to get them again',
  'faultline-self-test': 'removed at once',
  'faultline-folders': 'handles of folders on this machine',
  'faultline:folder': 'edits that wait to be written to a folder on this machine',
  'faultline:typed': 'a marker’s unsaved marks and answers, which are about other people',
  'faultline:draft-versions': 'what this browser has exchanged with the learning platform',
  'faultline:cmi5-visit': 'the visit to the learning platform, which ends with the tab',
  'faultline:school-session': 'a secret: it signs its holder in',
  'faultline:shared-sign-in': 'says that a shared computer’s session has not ended',
  'faultline:erasure': 'tells open tabs that somebody has erased their work',
  'faultline:school-class': 'the class in which this browser last worked; the next launch chooses it again',
  'faultline:class-lessons': 'a cache: the lists of a school’s classes, for when it cannot be reached',
  'faultline:backups': 'when this browser last made a backup',
  'faultline:out-of-memory': 'a fact about this browser',
  'faultline:running-tab': 'removed when the tab closes',
  'faultline:probe': 'removed at once',
}

/** The files that use the browser's storage, with the tables that each creates. */
export const WRITERS: Record<string, string[]> = {
  'page/playground/packages/adapters/downloaded-packages.ts': ['packages', 'archives'],
  'page/lab/memory/adapters/killed-tab.ts': [],
  'page/school/platform/adapters/open.ts': [],
  'page/school/platform/adapters/visit.ts': [],
  'page/device/offline/adapters/worker.ts': [],
  'page/school/adapters/erase-storage.ts': [],
  'page/school/adapters/open.ts': [],
  'page/school/adapters/stored-session.ts': [],
  // What this browser has exchanged with the school.
  'page/school/adapters/work.ts': [],
  'page/device/self-test/adapters/browser-steps.ts': ['probe'],
  'page/playground/folder/adapters/browser/folder-picker.ts': ['handles'],
  'page/device/offline/stores/offline-copy.ts': [],
  'page/device/backup/stores/backup-storage.ts': [],
  'page/sittings/stores/checkpoint-database.ts': ['heads', 'parts'],
  'page/shared/stores/storage/database.ts': ['drafts', 'progress'],
  'page/shared/stores/storage/durability.ts': [],
  'page/shared/stores/storage/local.ts': [],
  'page/lab/memory/stores/out-of-memory.ts': [],
  'page/playground/stores/project-database.ts': ['cards', 'starts', 'drafts'],
  'page/shared/stores/storage/storage.ts': [],
  'page/workbench/versions/stores/version-database.ts': ['versions'],
  'page/school/stores/typed-marks.ts': [],
  // This one imitates storage for a service's own page, in memory.
  'page/panels/preview/shim-storage.ts': [],
  'runtime/local/snapshot-cache.ts': ['STORE'],
  'runtime/local/stored-files.ts': [],
}

export const isDeclared = (name: string): boolean => IN_BACKUP.includes(name) || Object.hasOwn(NOT_IN_BACKUP, name)
