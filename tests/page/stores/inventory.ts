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
  'page/app/downloaded-packages.ts': ['packages', 'archives'],
  'page/app/killed-tab.ts': [],
  'page/app/lms/open.ts': [],
  'page/app/lms/visit.ts': [],
  'page/app/offline/worker.ts': [],
  'page/app/school/erase-storage.ts': [],
  'page/app/school/open.ts': [],
  'page/app/school/stored-session.ts': [],
  // What this browser has exchanged with the school.
  'page/app/school/work.ts': [],
  'page/app/self-test/browser-steps.ts': ['probe'],
  'page/folder/folder-picker.ts': ['handles'],
  'page/stores/offline/offline-copy.ts': [],
  'page/stores/persist/backup-storage.ts': [],
  'page/stores/persist/checkpoint-database.ts': ['heads', 'parts'],
  'page/stores/persist/database.ts': ['drafts', 'progress'],
  'page/stores/persist/durability.ts': [],
  'page/stores/persist/local.ts': [],
  'page/stores/persist/out-of-memory.ts': [],
  'page/stores/persist/project-database.ts': ['cards', 'starts', 'drafts'],
  'page/stores/persist/storage.ts': [],
  'page/stores/persist/version-database.ts': ['versions'],
  'page/stores/school/typed-marks.ts': [],
  // This one imitates storage for a service's own page, in memory.
  'page/ui/panels/preview/shim-storage.ts': [],
  'runtime/local/snapshot-cache.ts': ['STORE'],
}

export const isDeclared = (name: string): boolean => IN_BACKUP.includes(name) || Object.hasOwn(NOT_IN_BACKUP, name)
