import * as z from 'zod/mini'
import { fileEditsSchema, filesSchema } from '../../../../contract/files.ts'
import { lessonProgressSchema } from '../../../../contract/lesson-progress.ts'
import { issueText } from '../../../../contract/schema-error-text.ts'
import { sittingRecordSchema } from '../../../../contract/sitting.ts'
import { findJsonExcess, measureJson } from '../../../../lib/measure-json.ts'
import { isRecord } from '../../../../lib/is-record.ts'
import { parseJson } from '../../../../lib/parse-json.ts'
import type { Draft } from '../../../shared/stores/storage/types.ts'
import type { Project } from '../../../playground/stores/types.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { settingsSchema, type Settings } from '../../../shared/stores/settings.ts'
import { incidentSchema, type Incident } from '../../../sittings/stores/incident-history.ts'
import { clockSchema, type SittingSnapshot } from '../../../sittings/stores/saved-sitting.ts'
import {
  openIncidentSchema,
  postMortemSchema,
  type OpenIncident,
  type PostMortem,
} from '../../../incidents/stores/schemas.ts'
import type { LessonVersions, Version } from '../../../workbench/versions/stores/types.ts'

/**
 * [K18] A backup of a learner's work. The earliest files have only `lessons`, and later ones `drafts` too. Further
 * keys do not change the version, because readers ignore those that they do not know.
 */
export interface ProgressFile {
  lessons: LessonProgress[]
  drafts: Draft[]
  versions: LessonVersions[]
  projects: Project[]
  sittings: BackedUpSitting[]
  incidents: Incident[]
  /** At most one, with the files in its editor. */
  openIncidents: BackedUpIncident[]
  postMortems: PostMortem[]
  studyDays: string[]
  /** The ids of the solved puzzles. */
  puzzles: string[]
  answers: { lessonId: string; answers: string[] }[]
  variants: { lessonId: string; variant: number }[]
  settings: Partial<Settings>
}

export interface BackedUpSitting extends SittingSnapshot {
  /** The candidate has saved the sitting's own file. */
  isSaved: boolean
  /** The files in its editor, including changes that were not deployed. */
  draft?: Draft
}

export type BackedUpIncident = OpenIncident & { draft?: Draft }

const FORMAT = 'faultline-progress'
const VERSION = 1
/** [R2] The most values of a backup, and of its damaged entries. An exam has at most 20,000 actions. */
const MAX_VALUES = 5_000_000
const MAX_DAMAGED_VALUES = 300_000
const CHOOSE = 'Choose a file created with “Download a backup”.'

const count = z.number().check(z.minimum(0))
const text = z.string()
const draftSchema = z.object({
  lessonId: text,
  version: count,
  edits: fileEditsSchema,
  open: z.array(text),
  active: text,
  start: z.optional(filesSchema),
})
/** These become parts of keys in the browser's storage, where a colon separates the owner. */
const lessonId = text.check(z.regex(/^[^:]+\/[^:]+$/, 'is not the id of a lesson'))
const versionSchema = z.object({
  at: count.check(z.maximum(8.64e15)),
  edits: fileEditsSchema,
  outcome: z.enum(['passed', 'failed', 'unchecked', 'replaced', 'backup']),
  passed: count,
  total: count,
} satisfies Record<keyof Version, unknown>)
const projectSchema = z.object({
  id: text.check(z.regex(/^[\w-]{1,80}$/, 'is not the id of a project')),
  name: text,
  created: count,
  changed: count,
  lesson: z.optional(text),
  kind: z.optional(z.literal('lesson')),
  files: filesSchema,
} satisfies Record<keyof Project, unknown>)
const sittingSchema = z.object({
  record: z.extend(sittingRecordSchema, { lesson: lessonId }),
  clock: clockSchema,
  isSaved: z.boolean(),
  draft: z.optional(draftSchema),
})
const listOf = <Item extends z.ZodMiniType>(item: Item) => z._default(z.array(item), [])
const contentSchema = z.object({
  lessons: z.array(lessonProgressSchema),
  drafts: listOf(draftSchema),
  versions: listOf(z.object({ lessonId: text, versions: z.array(versionSchema) })),
  projects: listOf(projectSchema),
  sittings: listOf(sittingSchema),
  incidents: listOf(incidentSchema),
  openIncidents: listOf(z.extend(openIncidentSchema, { lessonId, draft: z.optional(draftSchema) })),
  postMortems: listOf(postMortemSchema),
  studyDays: listOf(z.iso.date()),
  puzzles: listOf(text),
  answers: listOf(z.object({ lessonId, answers: z.array(text) })),
  variants: listOf(z.object({ lessonId, variant: z.int().check(z.minimum(0)) })),
  settings: z._default(z.partial(settingsSchema), {}),
})
const fileSchema = z.looseObject({ format: z.literal(FORMAT), version: z.number(), lessons: z.array(z.unknown()) })

export const writeProgress = (content: Partial<ProgressFile>, now: number): string =>
  `${JSON.stringify({ format: FORMAT, version: VERSION, saved: new Date(now).toISOString(), ...content }, null, 2)}\n`

/**
 * Parses a backup. Damaged entries are left out and described in `damaged`, so that they do not cost the learner the
 * rest. Throws an error in words for the learner if the text is not a backup.
 */
export function readProgress(source: string): ProgressFile & { damaged: string[] } {
  const excess = findJsonExcess(source, MAX_VALUES)
  if (excess) throw new Error(`This file is not a backup: ${excess}. ${CHOOSE}`)
  const file = fileSchema.safeParse(parseJson(source))
  if (!file.success) throw new Error(whyNoBackup(source))
  if (file.data.version > VERSION)
    throw new Error('This backup is from a newer version of this page. Reload the page, then restore it again.')
  requireLittleDamage(file.data)
  const read = contentSchema.safeParse(file.data)
  if (read.success) return { ...(read.data as ProgressFile), damaged: [] }
  const damaged = new Map(
    read.error.issues.map(({ path, message }) => [
      path.slice(0, 2).join('.'),
      `${path.join('.')}: ${issueText(message)}`,
    ]),
  )
  const intact = Object.entries(file.data).flatMap(([key, section]) => {
    if (damaged.has(key)) return []
    const isIntact = (at: string | number): boolean => !damaged.has(`${key}.${at}`)
    if (Array.isArray(section)) return [[key, section.filter((_, i) => isIntact(i))]]
    return isRecord(section) ? [[key, Object.fromEntries(Object.entries(section).filter(([at]) => isIntact(at)))]] : []
  })
  return { ...(contentSchema.parse(Object.fromEntries(intact)) as ProgressFile), damaged: [...damaged.values()] }
}

/** Describing a mistake takes a hundred times the memory of the mistake, so they are counted first. */
function requireLittleDamage(file: Record<string, unknown>): void {
  let values = 0
  for (const [key, schema] of Object.entries(contentSchema.shape)) {
    const section = file[key]
    for (const part of Array.isArray(section) ? section : []) {
      if (z.validate(schema, [part])) continue
      // Even an empty entry lacks many values.
      values += 100 + measureJson(JSON.stringify(part)).values
      if (values > MAX_DAMAGED_VALUES) throw new Error(`Too much of this backup is damaged, in “${key}”. ${CHOOSE}`)
    }
  }
}

function whyNoBackup(source: string): string {
  const start = source.slice(0, 200)
  if (source.trim() === '' || start.includes(`"${FORMAT}"`))
    return 'This backup is incomplete or damaged. Copy it again, or download a new backup in the browser that has your work.'
  const what = start.includes('"faultline-sitting"') ? 'a sitting for grading, not a backup' : 'not a backup'
  return `This file is ${what}. ${CHOOSE}`
}
