import type { Field } from '../yaml/fields.ts'
import { readServerSettings } from '../images/settings-file.ts'

export const readK6Fields = (field: Field, example: string, names: readonly string[]): Map<string, Field> =>
  readServerSettings("a lab's k6", field, example, names)
