import type { Edition } from '../../../contract/edition.ts'
import type { Evidence } from '../../../course/certify/self-study/evidence.ts'
import { examTitle } from '../../../course/certify/titles-and-skills.ts'
import { plural } from '../../../lib/plural.ts'
import { afterTestingOut, type Award } from './awards.ts'

/** [A16] `unrepeated`: this site cannot tell, which counts neither for the certificate nor against it. */
export type Outcome = 'confirmed' | 'refused' | 'unrepeated'

export interface Finding {
  outcome: Outcome
  /** Why, in a sentence or two. */
  reason: string
}

export type Names = Edition['names']
/** What lessons have been called in all their editions, by their ids. */
type History = ReadonlyMap<string, readonly Names[]>

/**
 * Compares what a certificate says it is for with what this course offers. Returns null if they agree. `version` is
 * this course's. A forger can name another version, but that never gets a certificate confirmed.
 */
export function findClaimMismatch(
  evidence: Evidence,
  awards: readonly Award[],
  version: string | undefined,
  history: History = new Map(),
): Finding | null {
  const isSameVersion = evidence.versions.course === version
  if (!isSameVersion && isOfAnotherCourse(evidence, awards))
    return { outcome: 'unrepeated', reason: 'The certificate is from another course. Verify it on that course’s site.' }
  const difference = differenceOf(evidence, awards, isSameVersion, history)
  if (difference === '') return null
  return isSameVersion
    ? { outcome: 'refused', reason: difference }
    : { outcome: 'unrepeated', reason: `The certificate is from another edition of the course. ${difference}` }
}

const isOfAnotherCourse = ({ course, lessons }: Evidence, [whole]: readonly Award[]): boolean =>
  whole === undefined ||
  whole.course !== course ||
  !lessons.some(({ id }) => whole.cards.some((card) => card.id === id))

function differenceOf(evidence: Evidence, awards: readonly Award[], isSameVersion: boolean, history: History): string {
  const { kind, covers, lessons } = evidence
  const ids = lessons.map(({ id }) => id)
  const pathOf = (of: Award['covers']): string => of?.path ?? 'whole'
  const current = awards.find(
    (one) =>
      one.kind === kind && (kind === 'course' ? pathOf(one.covers) === pathOf(covers) : one.cards[0]!.id === ids[0]),
  )
  if (current === undefined)
    return `This course has no certificate for ${kind === 'course' ? 'a core path' : 'that lesson alone'}.`
  // Only a certificate that says so has skipped any lessons.
  const editions = [current, ...(current.earlier ?? [])].map((one) =>
    covers?.testedOut.length ? afterTestingOut(one, lessons) : one,
  )
  const asLong = editions.filter(({ cards }) => cards.length === ids.length)
  const differences = [...asLong, editions[0]!].map((award) => differenceFrom(award, evidence, isSameVersion, history))
  return differences.includes('') ? '' : differences[0]!
}

/** Another version of the course may have estimated its minutes differently, by up to this factor. */
const REVISED = 1.5

function differenceFrom(award: Award, evidence: Evidence, isSameVersion: boolean, history: History): string {
  const { course, title, skills, covers, lessons } = evidence
  const ids = lessons.map(({ id }) => id)
  const missing = award.cards.filter(({ id }) => !ids.includes(id))
  if (missing.length > 0)
    return `The certificate has no work for ${plural(missing.length, 'lesson')} of this course, such as “${missing[0]!.title}”.`
  if (ids.length > award.cards.length) return 'The certificate lists lessons that do not count towards it.'
  const namesOf = ({ id }: { id: string }): readonly Names[] => history.get(id) ?? []
  const named = award.cards.flatMap(namesOf)
  const titles = [award.title, ...(award.kind === 'exam' ? named.map((one) => examTitle(course, one.title)) : [])]
  if (!titles.includes(title) || course !== award.course) return `This course calls the certificate “${award.title}”.`
  const isSame = [award.skills, award.summary].some(
    (own) => JSON.stringify(skills.toSorted()) === JSON.stringify(own?.toSorted()),
  )
  const wasTaught = (skill: string): boolean =>
    award.skills.includes(skill) || named.some(({ objectives, part }) => [...objectives, part].includes(skill))
  if (!isSame && !(named.length > 0 && skills.every(wasTaught))) return 'The listed skills are not this course’s.'
  // [A23] These titles are printed, so they must not say anything else.
  const misnamed = award.cards.find((card) =>
    lessons.some(
      (work) =>
        work.id === card.id &&
        (work.aid === 'solution' || work.defence) &&
        ![card, ...namesOf(card)].some((one) => one.title === work.title),
    ),
  )
  if (misnamed) return `The certificate has a different title for the lesson “${misnamed.title}”.`
  if (covers === undefined) return ''
  const testedOut = award.covers?.testedOut ?? []
  const isTitleOf = (part: string | undefined, claimed: string): boolean =>
    part === claimed ||
    award.cards.some((card) => card.part.title === part && namesOf(card).some((one) => one.part === claimed))
  if (
    !award.covers ||
    covers.testedOut.length !== testedOut.length ||
    !covers.testedOut.every((one, i) => isTitleOf(testedOut[i], one))
  )
    return 'The certificate misstates which parts its holder skipped by passing a test.'
  const [less, more] = [covers.minutes, award.covers.minutes].sort((a, b) => a - b) as [number, number]
  return more <= less * (isSameVersion ? 1 : REVISED) ? '' : 'The stated hours differ from the course’s estimate.'
}
