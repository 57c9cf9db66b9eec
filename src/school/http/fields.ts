import * as z from 'zod/mini'
import { LIMITS } from '../limits.ts'

/** The name of a person or a class: one line, without characters that change the direction of the text around it. */
export const nameField = z
  .string()
  .check(
    z.trim(),
    z.minLength(1, 'Type a name.'),
    z.maxLength(LIMITS.name, `A name can have up to ${LIMITS.name} characters.`),
    z.regex(/^[^\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]*$/u, 'A name cannot contain control characters.'),
  )
