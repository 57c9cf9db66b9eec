import { namesOfChecks } from '../../contract/check-names.ts'
import type { Challenge } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import { Changes } from './changes.ts'
import { Examiner, type Kind } from './examiner.ts'
import { SecretDraw } from './secret-draw.ts'
import type { Subject } from './subject.ts'
import { Survey } from './survey.ts'
import { needsFault } from './triggers.ts'
import { Variety } from './variety.ts'

export interface DrawOptions {
  /** The files of python/defence, with those that it imports. */
  program: Files
  seed: string
  count: number
  /** The ids of challenges to use only if there are no others. */
  practised?: readonly string[] | undefined
}

/** The shares of a defence's challenges. */
const SHARES = { catch: 0.2, harmless: 0.2, mostHarmless: 0.3 }
/** Recording takes as long as the checks do, so some are added for every few challenges. */
const CHECKS = { atOnce: 4, forChallenges: 3, most: 24 }

/** [DF1] Draws challenges from the learner's own files. It yields fewer than `count` if it finds no more bugs to prove. */
export async function* drawChallenges(
  subject: Subject,
  { program, seed, count, practised = [] }: DrawOptions,
): AsyncGenerator<Challenge> {
  const changes = new Changes(subject.runtime, program, subject.run.files)
  const { mistakes, marked } = await changes.listMistakes(subject.lesson, seed)
  if (mistakes.length === 0) return
  const draw = new SecretDraw(seed)
  const survey = new Survey(subject, marked)
  const variety = new Variety(practised)
  const examiner = new Examiner({ subject, changes, survey, variety, draw, seed }, mistakes, count)
  const kinds = planKinds(draw, count)
  // Nobody has to wait for the checks to be recorded before they can begin.
  const first = (await survey.addButtons()) ? await examiner.findFirst(kinds[0]!) : null
  if (first) yield first
  const unrecorded = orderChecks(subject.lesson, draw)
  const recordMore = async (): Promise<boolean> => {
    const names = unrecorded.splice(0, CHECKS.atOnce)
    if (names.length > 0) await survey.addChecks(names)
    return names.length > 0
  }
  for (const [i, kind] of kinds.slice(first ? 1 : 0).entries()) {
    if (i % CHECKS.forChallenges === 0) await recordMore()
    if (i === 0 && mistakes.some(needsFault)) await survey.addTriggers()
    let challenge = await examiner.find(kind)
    if (kind === 'catch' && !challenge && (await recordMore())) challenge = await examiner.find(kind)
    const review = kind === 'catch' ? 'bug' : kind
    if (kind === 'catch') challenge ??= await examiner.find(review)
    while (!challenge && (await recordMore())) challenge = await examiner.find(review)
    challenge ??= await examiner.findRepeat(review)
    if (!challenge) return
    yield challenge
  }
}

/** A milestone's own checks come first, because they reach what the learner has added. */
function orderChecks({ checks, milestone }: Subject['lesson'], draw: SecretDraw): string[] {
  const isInherited = (name: string): number => Number(milestone?.inherited.includes(name) ?? false)
  const names = draw.shuffle('checks', [...new Set(namesOfChecks(checks))])
  return names.sort((a, b) => isInherited(a) - isInherited(b)).slice(0, CHECKS.most)
}

/** Each review is harmless by its own chance, so that counting the answers so far helps nobody. */
function planKinds(draw: SecretDraw, count: number): Kind[] {
  const reviews = count - Math.floor(count * SHARES.catch)
  let harmless = 0
  return Array.from({ length: count }, (_, i) => {
    if (i >= reviews) return 'catch'
    return draw.unit(`kind ${i}`) < SHARES.harmless && harmless++ < count * SHARES.mostHarmless ? 'harmless' : 'bug'
  })
}
