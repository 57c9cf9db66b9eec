import * as z from 'zod/mini'
import { LIMITS } from '../limits.ts'
import { isTimeZone } from '../../lib/time-zone.ts'

/** The name of a person or a class: one line, without characters that change the direction of the text around it. */
export const nameField = z
  .string()
  .check(
    z.trim(),
    z.minLength(1, 'Type a name.'),
    z.maxLength(LIMITS.name, `A name can have up to ${LIMITS.name} characters.`),
    z.regex(/^[^\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]*$/u, 'A name cannot contain control characters.'),
  )

/** Text that people type into a form, in several lines if they like. `what`: its name in messages. */
export const textField = (what: string, longest: number) =>
  z
    .string()
    .check(
      z.maxLength(longest, `A ${what} can have up to ${longest} characters.`),
      z.regex(/^[^\0]*$/, `A ${what} cannot contain a NUL character.`),
    )

/** Why somebody changes something, for the class's history. */
export const reasonField = z._default(textField('reason', 500), '')

/** Returns a parameter of a request's query; '' if it is missing. */
export const getQueryParam = (request: Request, name: string): string =>
  new URL(request.url).searchParams.get(name) ?? ''

/** Returns how many rows of a list a request wants to skip. */
export const parseListOffset = (request: Request): number =>
  Number(/^\d{1,6}$/.exec(getQueryParam(request, 'from'))?.[0] ?? 0)

const YEARS = 'Choose a date between the years 2000 and 2999.'
export const timeField = z.nullable(z.int().check(z.minimum(Date.UTC(2000, 0), YEARS), z.lt(Date.UTC(3000, 0), YEARS)))
export const timeZoneField = z.nullable(z.string().check(z.refine(isTimeZone, 'This time zone is not recognised.')))
export const toNullableDate = (at: number | null): Date | null => (at === null ? null : new Date(at))

const MINUTES = 'Extra time must be a whole number of minutes, from 0 to 600.'
export const extraMinutesField = z.int(MINUTES).check(z.minimum(0, MINUTES), z.maximum(600, MINUTES))

/** The user cannot correct a name that comes from a platform or a provider, so it is made to fit instead of being refused. */
export const sanitiseName = (text: string | null | undefined): string =>
  (text ?? '')
    .replaceAll(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, ' ')
    .trim()
    .slice(0, LIMITS.name)
    .toWellFormed()

/** Whether the school may send secrets to this address. */
export function isSecure(text: string): boolean {
  const url = URL.parse(text)
  if (url === null || url.username !== '' || url.password !== '') return false
  return url.protocol === 'https:' || (url.protocol === 'http:' && ['localhost', '127.0.0.1'].includes(url.hostname))
}
