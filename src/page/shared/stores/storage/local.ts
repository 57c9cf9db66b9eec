import * as z from 'zod/mini'
import { fileEditsSchema, fileOrNoneSchema } from '../../../../contract/files.ts'
import type {
  AnswerStorage,
  LessonProgress,
  PassJournal,
  SettingsStorage,
  ActivityStorage,
  SolvedPuzzles,
} from '../ports.ts'
import { createPatientStorage } from './patient-storage.ts'
import { tryWebStorage, readJson, SETTINGS_KEY, writeJson } from './storage.ts'
import type { Draft, FolderJournal, Journal, JournalContent, Step, UnwrittenEdits, VariantStorage } from './types.ts'

const tabs = { open: z.array(z.string()), active: z.string() }
const draftSchema: z.ZodMiniType<Draft> = z.object({
  lessonId: z.string(),
  version: z.int(),
  edits: fileEditsSchema,
  ...tabs,
})
const length = z.int().check(z.nonnegative())
const stepSchema: z.ZodMiniType<Step> = z.object({
  follows: z.int(),
  by: z.optional(z.string()),
  tab: z.optional(z.string()),
  edits: fileEditsSchema,
  splices: z.array(z.object({ path: z.string(), at: length, drop: length, text: z.string() })),
  back: z.array(z.string()),
  ...tabs,
})
const journalledSchema: z.ZodMiniType<JournalContent> = z.union([z.array(stepSchema), draftSchema])

/** `owner` and `place` as for the database. */
export function createLocalJournal(owner = '', place = '', storage = createPatientStorage()): Journal {
  const keyOf = (lessonId: string): string => `faultline:journal:${owner === '' ? '' : `${owner}:`}${lessonId}`
  return {
    write: (lessonId, steps) => void storage.write(keyOf(lessonId), steps),
    read(lessonId) {
      // The last edits from before the course had a journal of its own. Steps that do not follow the stored draft are
      // ignored.
      const parsed = journalledSchema.safeParse(
        storage.read(keyOf(lessonId)) ?? (owner === place ? readJson(`faultline:journal:${lessonId}`) : undefined),
      )
      return parsed.success ? parsed.data : null
    },
    clear: (lessonId) => storage.remove(keyOf(lessonId)),
  }
}

export function createPassJournal(owner = '', storage = createPatientStorage()): PassJournal {
  const key = `faultline:passes${owner === '' ? '' : `:${owner}`}`
  const read = () => [storage.read(key) ?? []].flat() as LessonProgress[]
  return {
    read,
    write(lessonId, pass) {
      const passes = read()
        .filter((one) => one.lessonId !== lessonId)
        .concat(pass ?? [])
      if (passes.length > 0) storage.write(key, passes)
      else storage.remove(key)
    },
  }
}

export function createActivityStorage(owner = '', storage = createPatientStorage()): ActivityStorage {
  const keyOf = (name: string): string => `faultline:sitting:${owner === '' ? '' : `${owner}:`}${name}`
  return {
    read: (name) => storage.read(keyOf(name)),
    write: (name, value, waits = false) => (waits ? storage.write : writeJson)(keyOf(name), value),
  }
}

const answersSchema = z.array(z.string())

export function createAnswerStorage(owner = '', storage = createPatientStorage()): AnswerStorage {
  const keyOf = (lessonId: string): string => `faultline:answers:${owner === '' ? '' : `${owner}:`}${lessonId}`
  return {
    read: (lessonId) => answersSchema.safeParse(storage.read(keyOf(lessonId))).data ?? [],
    write: (lessonId, answers) => storage.write(keyOf(lessonId), [...answers]),
  }
}

export function createSolvedPuzzles(owner = '', storage = createPatientStorage()): SolvedPuzzles {
  const key = `faultline:puzzles${owner === '' ? '' : `:${owner}`}`
  const read = () => [storage.read(key)].flat().filter((id) => typeof id === 'string')
  return { read, add: (ids) => storage.write(key, [...new Set([...read(), ...ids])]) }
}

export function createVariantStorage(owner = ''): VariantStorage {
  const keyOf = (lessonId: string): string => `faultline:variant:${owner === '' ? '' : `${owner}:`}${lessonId}`
  return {
    read: (lessonId) => readJson(keyOf(lessonId)),
    write: (lessonId, variant) => void tryWebStorage((storage) => storage.setItem(keyOf(lessonId), String(variant))),
  }
}

const folderKey = (folderId: string) => `faultline:folder:${folderId}`
const unwrittenSchema: z.ZodMiniType<UnwrittenEdits> = z.record(
  z.string(),
  z.object({ before: fileOrNoneSchema, text: fileOrNoneSchema }),
)

export const localFolderJournal: FolderJournal = {
  write: (folderId, unwritten) => void writeJson(folderKey(folderId), unwritten),
  read(folderId) {
    const parsed = unwrittenSchema.safeParse(readJson(folderKey(folderId)))
    return parsed.success ? parsed.data : null
  },
  clear: (folderId) => void tryWebStorage((storage) => storage.removeItem(folderKey(folderId))),
}

/** index.html reads the theme from here before the first paint. */
export const localSettings: SettingsStorage = {
  read: () => readJson(SETTINGS_KEY),
  write: (value) => void writeJson(SETTINGS_KEY, value),
}
