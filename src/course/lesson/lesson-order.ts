import { join } from 'node:path'
import * as z from 'zod'
import { memoize } from '../../lib/memoize.ts'
import { listSubfolders, isFile, readTextFile } from './lesson-folders.ts'
import { readYaml } from './yaml.ts'

const orderSchema = z.looseObject({ order: z.array(z.string()).optional(), before: z.string().optional() })

/** A command reads the course again for each lesson that it loads. */
const parseOrder = memoize((text: string) => readYaml(text, orderSchema, '', []).data, 100)

/** What a part's module.yaml says about order. Loading a lesson reports mistakes in that file. */
function orderIn(partFolder: string): z.infer<typeof orderSchema> {
  const file = join(partFolder, 'module.yaml')
  const text = readTextFile(file) ?? ''
  return (/\b(order|before)["']?\s*:/.test(text) && parseOrder(text)) || {}
}

export const listedOrder = (partFolder: string): string[] | undefined => orderIn(partFolder).order

/** [D13] The folders of a course's parts, by their numbers. A part with `before` moves in front of the one it names. */
export function partsOfCourse(folder: string): string[] {
  const parts = listSubfolders(folder)
  for (const part of [...parts]) {
    const { before } = orderIn(join(folder, part))
    if (before === undefined || before === part || !parts.includes(before)) continue
    parts.splice(parts.indexOf(part), 1)
    parts.splice(parts.indexOf(before), 0, part)
  }
  return parts
}

/** [D13] The folders of a part's lessons: those in its `order`, and then the others by their numbers. */
export function lessonsOfPart(partFolder: string): string[] {
  const names = listSubfolders(partFolder).filter((name) => isFile(join(partFolder, name, 'lesson.md')))
  return [...new Set([...(listedOrder(partFolder) ?? []).filter((name) => names.includes(name)), ...names])]
}
