import * as z from 'zod/mini'
import { PASSWORD_LENGTH } from '../../../contract/school-accounts.ts'
import { HttpError } from '../../http/route.ts'

const plain = (text: string): string => text.normalize('NFKC').toLowerCase()

/** Names are not unique, so a password comes with a username. Its case does not matter. */
export const usernameField = z
  .string()
  .check(
    z.trim(),
    z.overwrite(plain),
    z.regex(
      /^[\p{L}\p{M}\p{N}.@_+'-]{3,100}$/u,
      'A username must be 3 to 100 letters, digits, dots, dashes or underscores, or an email address.',
    ),
  )

/** What people pad a password with when it has to be long. */
const COMMON = ['correcthorsebatterystaple', 'passphrase', 'password', 'passw0rd', 'iloveyou', 'letmein', 'faultline']
const RUNS = [
  'abcdefghijklmnopqrstuvwxyz',
  '01234567890',
  'qwertyuiopasdfghjklzxcvbnm',
  '1q2w3e4r5t6y7u8i9o0p',
  '1qaz2wsx3edc4rfv5tgb',
]
/** The characters that have to be left without known words, repetitions and runs. */
const MIN_UNGUESSABLE_CHARACTERS = 6

function isGuessable(password: string, known: readonly string[]): boolean {
  const words = known.flatMap((text) => plain(text).split(/[^\p{L}\p{M}\p{N}]+/u)).filter(({ length }) => length > 2)
  let rest = plain(password).replaceAll(/[\s._@-]/g, '')
  for (const word of [...COMMON, ...words]) rest = rest.replaceAll(word, '')
  const characters = [...rest.replaceAll(/(.+?)\1+/gu, '$1')]
  const follows = (one: string, other: string) =>
    RUNS.some((run) => run.includes(one + other) || run.includes(other + one))
  return characters.filter((one, i) => i === 0 || !follows(characters[i - 1]!, one)).length < MIN_UNGUESSABLE_CHARACTERS
}

/** [SC70] Only length and guessability count. `known`: what anybody would try, such as the person's name. */
export function assertStrongPassword(password: string, known: readonly string[]): void {
  const { least, most } = PASSWORD_LENGTH
  const { length } = [...password.normalize()]
  if (length < least)
    throw new HttpError(422, `A password needs at least ${least} characters. Try a few unrelated words.`)
  if (length > most) throw new HttpError(422, `A password can have up to ${most} characters.`)
  if (isGuessable(password, known))
    throw new HttpError(
      422,
      'This password is easy to guess: it is mostly your name, the course’s, a common password, a repetition or a ' +
        'sequence such as 12345. Try a few unrelated words.',
    )
}
