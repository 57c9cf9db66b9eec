import type { Badge } from '../../course/certify/check-badge.ts'
import type { Achievement } from './achievements.ts'
import { listSubmissionPaths, type Learner } from './awards.ts'
import { nameKey } from './holder-names.ts'
import { readRegisteredBadge, shortId, withBadges, type RegisterEntry } from './register.ts'

/**
 * Finds the badges that the learners of a class already have. A learner's name in the results can change between runs,
 * as when a gradebook replaces the names of folders, and two learners can share a name.
 */

/** `isCertain`: false if the badge may be a namesake's. That is enough to withhold a badge, but not to hand one out. */
export interface EarlierBadge {
  entry: RegisterEntry
  badge: Badge
  isCertain: boolean
}

/** What identifies someone. `keys`: their name, and for a learner also the names of the folders that they submitted. */
interface Traits {
  email?: string
  id?: string
  places: string[]
  keys: string[]
  evidence: string[]
}

/** Canvas names a file like doejane_LATE_4711_9912_project.zip, where 4711 is the person's id. */
const CANVAS_ID = /^[^_]+_(?:late_)?(\d+)_\d+_/i
const MOODLE_ENDING = /_\d+_assignsubmission_.*$/

function traitsOfLearner(one: Learner): Traits {
  const places = listSubmissionPaths(one)
  const folders = places
    .flatMap((place) => place.split(/[/\\]/).slice(-3))
    .map((name) => name.replace(MOODLE_ENDING, '').replace(/\.(?:zip|json|tgz|tar(?:\.\w+)?)$/i, ''))
  const { name = '', email = '', id = '' } = one.person ?? {}
  return {
    email: email.trim().toLowerCase(),
    id,
    places,
    keys: [one.learner, name, email, email.split('@')[0]!, id, ...folders].map(nameKey).filter((key) => key !== ''),
    evidence: one.rows.map(({ evidence }) => `urn:sha256:${evidence}`),
  }
}

const traitsOfEntry = ({ learner, person, places = [] }: RegisterEntry, badge: Badge): Traits => ({
  email: person?.email,
  id: person?.id ?? (CANVAS_ID.exec(learner) ?? / \((\d+)\)$/.exec(learner))?.[1],
  places,
  keys: [learner, badge.learner].map(nameKey),
  evidence: badge.evidence.map(({ id }) => id),
})

/** `score` ranks the learners that a badge could belong to; 0 rules one out. */
function likeness(holder: Traits, learner: Traits, isCanvasFile: boolean): { score: number; isCertain: boolean } {
  const compared = (key: 'email' | 'id'): boolean | null =>
    holder[key] && learner[key] ? holder[key] === learner[key] : null
  const shares = (key: 'places' | 'keys' | 'evidence'): boolean => holder[key].some((one) => learner[key].includes(one))
  const [email, id] = [compared('email'), compared('id')]
  const [name, place, work] = [shares('keys'), shares('places'), shares('evidence')]
  // Places repeat from one class to the next, and so do small ids: neither outweighs a different address.
  if (email === false && !(name && (id || (id === null && work)))) return { score: 0, isCertain: false }
  if (!email && !id && !name && !place) return { score: 0, isCertain: false }
  const score = [email, id && name, place, name, id, work].reduce((sum, is) => 2 * sum + Number(is === true), 0)
  // Moodle numbers a person differently in each assignment, so a different id alone rules nobody out.
  const byName = name && (id !== false || place || work)
  return { score, isCertain: Boolean(email || byName || (place && work) || (id && (place || isCanvasFile))) }
}

export function matchBadgeHistories(
  learners: readonly Learner[],
  register: readonly RegisterEntry[],
): Map<Learner, EarlierBadge[]> {
  const histories = new Map(learners.map((learner): [Learner, EarlierBadge[]] => [learner, []]))
  const traits = learners.map(traitsOfLearner)
  for (const entry of withBadges(register)) {
    const badge = readRegisteredBadge(entry)
    const [holder, isCanvasFile] = [traitsOfEntry(entry, badge), CANVAS_ID.test(entry.learner)]
    const matches = learners.map((learner, i) => {
      const { score, isCertain } = likeness(holder, traits[i]!, isCanvasFile)
      return { learner, isCertain, score: score && 2 * score + Number(learner.learner === entry.learner) }
    })
    const most = Math.max(1, ...matches.map(({ score }) => score))
    const best = matches.filter(({ score }) => score === most)
    for (const { learner, isCertain } of best) {
      histories.get(learner)!.push({ entry, badge, isCertain: isCertain && best.length === 1 })
    }
  }
  return histories
}

/** Several courses of an issuer can have a part called 01-basics, and a course can change its title or lessons. */
export function isBadgeForAchievement(
  { entry, badge }: EarlierBadge,
  { id, name, course, lessons }: Achievement,
): boolean {
  if (shortId(entry.achievement) !== shortId(id)) return false
  if (badge.course === '' ? badge.name === name : badge.course === course) return true
  const titles = new Set([...badge.results, ...badge.evidence].map((one) => one.name))
  return 2 * lessons.filter(({ title }) => titles.has(title)).length > lessons.length
}
