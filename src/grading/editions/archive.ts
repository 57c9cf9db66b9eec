import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod/mini'
import { damagedArchiveError, newerArchiveError } from '../../course/lesson/archive/archive.ts'
import { Contents, parseJson } from '../../course/lesson/archive/contents.ts'
import { lessonsFolder } from '../../course/lesson/course.ts'
import { saveArchive } from './save.ts'
import { packEdition, unpackEdition, type ArchivedEdition } from './sitting-entries.ts'

/** lessons/editions.json has the editions of those drills and exams of a course that have no archive of their own. */
const FORMAT = 'faultline-editions'

/** Editions share most of their files and tasks, so each is stored once, in `contents`, under its address. */
const archiveSchema = z.object({
  format: z.literal(FORMAT),
  editions: z.array(
    z.looseObject({
      id: z.string(),
      course: z.string(),
      faultline: z.string(),
      start: z.string(),
      tasks: z.array(z.string()),
    }),
  ),
  contents: z.record(z.string(), z.unknown()),
})

/** `courseDir`: as for courseVersion. */
export const getCourseArchivePath = (courseDir: string): string => path.join(lessonsFolder(courseDir), 'editions.json')

const storeOf = (file: string) => ({ file, contents: new Contents((why) => damagedArchiveError(file, why)) })

/** [Z10] The editions in that file, oldest first; none if it is missing. */
export function readArchive(file: string): ArchivedEdition[] {
  if (!fs.existsSync(file)) return []
  const json = parseJson(fs.readFileSync(file, 'utf8')) as { version?: unknown } | null | undefined
  if (json === undefined) throw damagedArchiveError(file, 'it is not valid JSON')
  if (Number(json?.version) > 1) throw newerArchiveError(file)
  const archive = archiveSchema.safeParse(json).data
  if (archive === undefined) throw damagedArchiveError(file, 'it is not an archive of editions')
  const store = storeOf(file)
  for (const [address, value] of Object.entries(archive.contents))
    store.contents.texts.set(address, JSON.stringify(value))
  return archive.editions.map((packed) => unpackEdition(store, packed))
}

export const writeArchive = (file: string, archived: readonly ArchivedEdition[]): void =>
  saveArchive(file, archiveText(archived))

/** Has one line for each edition and each content, so that a new edition only adds lines. */
export function archiveText(archived: readonly ArchivedEdition[]): string {
  const store = storeOf('editions.json')
  const editions = archived.map((one) => JSON.stringify(packEdition(store, one)))
  const lines = [...store.contents.texts].map(([address, text]) => `"${address}": ${text.toString()}`).sort()
  return [
    `{"format": "${FORMAT}", "version": 1,`,
    '"editions": [',
    editions.join(',\n'),
    '],',
    '"contents": {',
    lines.join(',\n'),
    '}}\n',
  ].join('\n')
}
