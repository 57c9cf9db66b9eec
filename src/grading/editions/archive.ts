import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod/mini'
import { writeAtomic } from '../../node/system/files.ts'
import { lessonsFolder } from '../../course/lesson/course.ts'
import { DRAWS } from '../../course/sitting/draw-tasks.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { addressOf, editionSchema, type Edition } from './edition.ts'

/** `course` and `faultline`: the versions with which the edition was first published. */
export interface Archived {
  id: string
  course: string
  faultline: string
  edition: Edition
}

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
const listingSchema = z.record(z.string(), z.string())

/** `courseDir`: as for courseVersion. */
export const archiveOf = (courseDir: string): string => path.join(lessonsFolder(courseDir), 'editions.json')

/** [Z10] The editions that a course has published, oldest first; none if it has no archive. */
export function readArchive(file: string): Archived[] {
  if (!fs.existsSync(file)) return []
  const damaged = (why: string): UsageError =>
    new UsageError(
      `${file} is damaged: ${why}. Restore it from version control: earlier sittings cannot be graded without it.`,
    )
  const newer = (): UsageError => new UsageError(`${file} is from a newer version of Faultline. Update Faultline.`)
  const json = parsed(fs.readFileSync(file, 'utf8'))
  if (json === undefined) throw damaged('it is not valid JSON')
  if (Number(json?.version) > 1) throw newer()
  const archive = archiveSchema.safeParse(json).data
  if (archive === undefined) throw damaged('it is not an archive of editions')
  const content = (address: string): unknown => {
    const value = archive.contents[address]
    if (value !== undefined && addressOf(value) === address) return value
    throw damaged(`the content ${address} is missing or edited`)
  }
  return archive.editions.map(({ id, course, faultline, start, tasks, ...rest }) => {
    const listing = Object.entries(listingSchema.safeParse(content(start)).data ?? {})
    const files = Object.fromEntries(listing.map(([name, address]) => [name, content(address)]))
    const edition = editionSchema.safeParse({ ...rest, start: files, tasks: tasks.map(content) }).data
    if (edition === undefined) throw damaged(`the edition ${id} is incomplete`)
    if (!Object.hasOwn(DRAWS, edition.rules.draw)) throw newer()
    return { id, course, faultline, edition }
  })
}

function parsed(text: string): { version?: unknown } | null | undefined {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, '')) as { version?: unknown } | null
  } catch {
    return undefined
  }
}

export const writeArchive = (file: string, archived: readonly Archived[]): void =>
  writeAtomic(file, archiveText(archived))

/** Has one line for each edition and each content, so that a new edition only adds lines. */
export function archiveText(archived: readonly Archived[]): string {
  const contents = new Map<string, unknown>()
  const store = (value: unknown): string => {
    contents.set(addressOf(value), value)
    return addressOf(value)
  }
  const editions = archived.map(({ id, course, faultline, edition: { lesson, start, tasks, ...rest } }) => {
    const listing = Object.fromEntries(Object.entries(start).map(([name, content]) => [name, store(content)]))
    return JSON.stringify({ id, lesson, course, faultline, ...rest, start: store(listing), tasks: tasks.map(store) })
  })
  const lines = [...contents].map(([address, value]) => `"${address}": ${JSON.stringify(value)}`).sort()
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
