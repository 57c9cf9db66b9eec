import { readFile } from 'node:fs/promises'
import type * as z from 'zod'
import { decodeText } from '../../contract/decode-text.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { UsageError } from '../../contract/usage-error.ts'

/** Returns null only if there is no such file. */
export async function readText(file: string): Promise<string | null> {
  try {
    return decodeText(await readFile(file))
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return null
    throw new UsageError(`${file} cannot be read: ${getErrorMessage(error)}`)
  }
}

/** Returns null if there is no such file. If it is damaged, throws a UsageError that ends with `wayOut`. */
export async function readJson<T>(file: string, schema: z.ZodType<T>, wayOut: string): Promise<T | null> {
  const text = await readText(file)
  if (text === null) return null
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new UsageError(`${file} is damaged: it is ${text.trim() === '' ? 'empty' : 'not valid JSON'}. ${wayOut}`)
  }
  const { data, error } = schema.safeParse(value)
  if (!error) return data
  const where = error.issues[0]!.path.join('.')
  throw new UsageError(`${file} is damaged, or of the wrong type${where && `: \`${where}\` is wrong`}. ${wayOut}`)
}

export const jsonText = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`
