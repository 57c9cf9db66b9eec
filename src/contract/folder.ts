import type { FileContent, Files } from './files.ts'
import { PACKAGE_LOCK } from './packages.ts'

/**
 * A folder on the learner's machine, as the page uses it: either one to which the browser was given access, or one
 * served by `faultline open` or `author`. Every rejection is an Error with a message for the learner.
 */
export interface Folder {
  /** The folder's name without its path. */
  name: string
  /**
   * The same whenever this folder is opened in this browser. Changes that could not be written yet are stored under it.
   */
  id: string
  isReadOnly?: boolean
  /** Reads the folder's current files. */
  read(): Promise<FolderReading>
  /**
   * Writes a file, or deletes it if `file` is null, but only if the folder still has `before` there (null: no file).
   * Returns whether it did, so the page never overwrites a version that it has not seen.
   */
  write(path: string, file: FileContent | null, before: FileContent | null): Promise<boolean>
  /** Calls `changed` when something in the folder may have changed. Returns a function that stops watching. */
  watch(changed: () => void): () => void
}

/** A folder that a command serves. */
export interface ServedFolder extends Folder {
  /** Calls `heard` with each value that the command announces under this name. Returns a function that stops this. */
  listen(name: string, heard: (value: unknown) => void): () => void
}

export interface FolderReading {
  /** Keyed by POSIX path, in order. */
  files: Files
  /** Files that are in the folder but not in the lab. */
  left: LeftOut[]
}

/** A file that is left out of the lab, and the reason: "has 312 MB; a lab takes 64 MB of files". */
export interface LeftOut {
  path: string
  why: string
}

/** The name of the temporary file that is about to replace `name`. */
export const toTemporaryName = (name: string): string => `.${name}.faultline-tmp`

const PASSED_OVER =
  /^(__pycache__|node_modules|\.pytest_cache|\.mypy_cache|\.ruff_cache|\.git|\.venv|venv|\.DS_Store)$|\.pyc$|^faultline\.lock$|\.faultline-tmp$/
/** Whether a file or folder of this name is not part of a project. */
export const isIgnoredName = (name: string): boolean => PASSED_OVER.test(name)

/** Whether a file or folder was added by an operating system or an archiver. */
export const isJunkFile = (name: string): boolean => /^(__MACOSX|\._.*|\.DS_Store|Thumbs\.db|desktop\.ini)$/.test(name)

/** Whether a file or folder of this name is no part of submitted work. A virtual environment can have any name. */
export const isClutter = (name: string): boolean => isJunkFile(name) || isIgnoredName(name) || name === 'site-packages'

/** Tests of the lab, in checks/ at the root. Other files there may belong to a package of a service. */
const TEST = /^checks\/(.*\/)?(test_[^/]*|[^/]*_test|conftest)\.py$/

/** The project's files that its services get: all but the tests. */
export const selectServiceFiles = (files: Readonly<Files>): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !TEST.test(path)))

/** The files that pytest gets: everything in checks/, if there is a test among them. */
export function selectPytestFiles(files: Readonly<Files>): Files {
  const checks = Object.entries(files).filter(([path]) => path.startsWith('checks/'))
  return checks.some(([path]) => TEST.test(path)) ? Object.fromEntries(checks) : {}
}

/**
 * Whether a path may be written: it stays inside the folder, and leads to nothing that is ignored there. The page keeps
 * the lock among a project's files, whereas the commands read it separately.
 */
export const isFolderPath = (path: string): boolean =>
  path === PACKAGE_LOCK ||
  (path.length <= 1024 &&
    path
      .split('/')
      .every((part) => part !== '' && part !== '.' && part !== '..' && !/[\\\0:]/.test(part) && !isIgnoredName(part)))

/**
 * The page's requests to a folder that a command serves. Each carries the token, which no other page
 * of this machine has.
 */
export const FOLDER_ENDPOINTS = { files: 'folder/files', file: 'folder/file', changes: 'folder/changes' } as const
