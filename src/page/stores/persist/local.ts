import * as z from 'zod/mini'
import { fileEditsSchema, fileOrNoneSchema } from '../../../contract/files.ts'
import type { AnswerStorage, SettingsStorage, SittingStorage } from '../ports.ts'
import { tryWebStorage, readJson, SETTINGS_KEY } from './storage.ts'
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
export function createLocalJournal(owner = '', place = ''): Journal {
  const keyOf = (lessonId: string): string => `faultline:journal:${owner === '' ? '' : `${owner}:`}${lessonId}`
  return {
    write: (lessonId, steps) =>
      void tryWebStorage((storage) => storage.setItem(keyOf(lessonId), JSON.stringify(steps))),
    read(lessonId) {
      // The last edits from before the course had a journal of its own. Steps that do not follow the stored draft are
      // ignored.
      const parsed = journalledSchema.safeParse(
        readJson(keyOf(lessonId)) ?? (owner === place ? readJson(`faultline:journal:${lessonId}`) : undefined),
      )
      return parsed.success ? parsed.data : null
    },
    clear: (lessonId) => void tryWebStorage((storage) => storage.removeItem(keyOf(lessonId))),
  }
}

export function createSittingStorage(owner = ''): SittingStorage {
  const keyOf = (name: string): string => `faultline:sitting:${owner === '' ? '' : `${owner}:`}${name}`
  return {
    read: (name) => readJson(keyOf(name)),
    write: (name, value) =>
      tryWebStorage((storage) => storage.setItem(keyOf(name), JSON.stringify(value)) ?? true) ?? false,
  }
}

const answersSchema = z.array(z.string())

export function createAnswerStorage(owner = ''): AnswerStorage {
  const keyOf = (lessonId: string): string => `faultline:answers:${owner === '' ? '' : `${owner}:`}${lessonId}`
  /** Answers that the browser has refused to store. They last as long as the tab, and a backup includes them. */
  const refused = new Map<string, string[]>()
  return {
    read: (lessonId) => refused.get(lessonId) ?? answersSchema.safeParse(readJson(keyOf(lessonId))).data ?? [],
    write(lessonId, answers) {
      const isStored =
        tryWebStorage((storage) => storage.setItem(keyOf(lessonId), JSON.stringify(answers)) ?? true) ?? false
      if (isStored) refused.delete(lessonId)
      else refused.set(lessonId, [...answers])
      return isStored
    },
  }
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
  write: (folderId, unwritten) =>
    void tryWebStorage((storage) => storage.setItem(folderKey(folderId), JSON.stringify(unwritten))),
  read(folderId) {
    const parsed = unwrittenSchema.safeParse(readJson(folderKey(folderId)))
    return parsed.success ? parsed.data : null
  },
  clear: (folderId) => void tryWebStorage((storage) => storage.removeItem(folderKey(folderId))),
}

/** index.html reads the theme from here before the first paint. */
export const localSettings: SettingsStorage = {
  read: () => readJson(SETTINGS_KEY),
  write: (value) => void tryWebStorage((storage) => storage.setItem(SETTINGS_KEY, JSON.stringify(value))),
}
