import type { BrokenPromise, Symptom } from '../../contract/incident.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { isNamedIn, mentions, PATIENCE, type Victim } from './harm.ts'
import { singular } from './visits.ts'

export const formatMoment = (t: Ns): string => `${(t / SECOND).toFixed(1)} s`

/** Returns the customer whom a broken promise is most clearly about. One who has an ID is easier to follow. */
export function chooseVictim(victims: readonly Victim[], broken: readonly BrokenPromise[]): Victim | undefined {
  const weigh = (victim: Victim): number =>
    4 * Number(broken.some((promise) => isAbout(promise, victim))) +
    2 * Number(victim.id !== '') +
    Number(complain(victim) !== null) +
    Number(victim.isWrite) / 2
  return victims.toSorted((a, b) => weigh(b) - weigh(a))[0]
}

const isAbout = (promise: BrokenPromise, victim: Victim): boolean =>
  isNamedIn(promise, victim) || (!('list' in victim.harm) && mentions(promise.message, victim.request))

/** [IN4] Words a symptom from what the customer has seen, and never from the release or the trigger. */
export function writeSymptom(victim: Victim, broken: readonly BrokenPromise[]): Symptom {
  const { id, t, seq, noun } = victim
  const promise = broken.find((one) => isAbout(one, victim))
  const complaint = promise && complain(victim)
  if (complaint) return { kind: 'complaint', subject: complaint[0], text: complaint[1], id, t, seq }
  // What a promise has expected can name the remedy.
  const observed = (promise ?? broken[0]!).message.replace(/[,;] expected\b.*/s, '')
  const example = id === '' ? `\`${victim.request}\` at ${formatMoment(t)}` : `${noun} \`${id}\``
  const text = `Monitoring reports: ${observed}.${mentions(observed, id) ? '' : ` One case is ${example}.`}`
  return { kind: 'alert', subject: 'A promise to your customers is broken', text, id, t, seq }
}

/** Returns a subject and a text; null for harm that a customer cannot notice. */
function complain({ harm, id, noun, isWrite, request, status, seconds, t }: Victim): [string, string] | null {
  const it = `${noun} \`${id}\``
  const wish = isWrite ? `submit my ${id ? it : noun}` : `look at ${id ? it : `the ${noun}s`}`
  const tried = `I tried to ${wish} (\`${request}\` at ${formatMoment(t)})`
  const accepted = `You accepted my ${it} at ${formatMoment(t)}`
  // The wait may be the real harm, if the learner's own code would have failed too, but at once.
  const wait = seconds > PATIENCE ? `, after waiting for ${seconds} s,` : ''
  switch (harm.kind) {
    case 'no-response':
      return ['Your site does not respond', `${tried}, and never got a response. Is anybody there?`]
    case 'slow':
      return ['Your site is so slow', `${tried}, and had to wait for ${seconds} s. I nearly gave up.`]
    case 'error':
      return [
        'All I get is an error',
        `${tried}, and all I got${wait} was error ${status}. What am I supposed to do now?`,
      ]
    case 'refused':
      return ['Why was I turned away?', `${tried}, and was turned away with error ${status}. I did nothing wrong.`]
    case 'repeated':
      return [
        `${harm.count} ${harm.list} for one ${noun}`,
        `${accepted}. Now I have ${harm.count} ${harm.list} for it, but I asked for only one. Please put that right.`,
      ]
    case 'missing':
      return [
        `Where is my ${singular(harm.list)}?`,
        singular(harm.list) === noun
          ? `${accepted}, and now I cannot find it anywhere. Have you lost it?`
          : `${accepted}, but I have had no ${singular(harm.list)} for it. How much longer do I have to wait?`,
      ]
    case 'surplus':
      return [
        `I have too many ${noun}s`,
        `I looked at my ${noun}s (\`${request}\` at ${formatMoment(t)}), and there are more than I asked for. What is ${it}?`,
      ]
    case 'wrong':
      return [
        `What has happened to my ${noun}?`,
        `${accepted}. Now its ${harm.field} is "${harm.value}", and that cannot be right. Please look into it.`,
      ]
    case 'accepted':
    case 'named':
      return null
  }
}
