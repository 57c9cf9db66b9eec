import { asWholeWord } from './redaction.ts'

const stringsIn = (data: unknown): string[] =>
  typeof data === 'string' ? [data] : typeof data === 'object' && data ? Object.values(data).flatMap(stringsIn) : []

/** Whether any string in some plain data has the value. */
export function mentions(data: unknown, value: string): boolean {
  return stringsIn(data).some((text) => text.includes(value) && asWholeWord(value).test(text))
}
