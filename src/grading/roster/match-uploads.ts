import path from 'node:path'
import { withoutCopyMark } from '../intake/lesson-names.ts'
import { formatOwnerLabel, NUMBERED, stripFileExtension, type Owner } from '../intake/owner-from-file-name.ts'
import type { Submission } from '../intake/submissions.ts'
import { createPersonLookup, nameKey } from './match-names.ts'
import type { Person, Roster } from './roster.ts'

/** What one owner has in one download, as far as telling learners apart and giving feedback need it. */
export interface Delivery extends Pick<Submission, 'uploads' | 'rejected'> {
  found: { lesson: string }[]
}

/** One person, with everything that they have submitted. */
export interface Learner<S extends Delivery = Delivery> {
  /** Unique in the class. */
  name: string
  /** The real name, if a roster or Moodle gives it. */
  fullName?: string
  person?: Person
  /** What grading.yaml and tables of times may call them. */
  ids: string[]
  submissions: S[]
}

/** [GR3] The learners of a class: those who have submitted something, and the rest of the roster. */
export class Learners<S extends Delivery = Delivery> {
  readonly all: Learner<S>[]
  /** The names that several learners share. */
  readonly shared: string[]
  /** Finds everybody whom a name, login, address, number or file name could mean. */
  readonly named: (text: string) => Learner[]

  constructor(submissions: readonly S[], roster: Roster) {
    const namesakes = moodleNamesakes(submissions)
    const prefixes = commonPrefixes(
      submissions
        .map(ownerOf)
        .filter(({ platform }) => platform === '')
        .map(({ name }) => name),
    )
    const keyOf = (submission: Delivery): Person | string => {
      const owner = ownerOf(submission)
      const identified = roster.identified(owner)
      if (identified) return identified
      const candidates = owner.platform === '' ? byHand(owner.name, prefixes, roster) : roster.candidates(owner)
      if (owner.platform === 'moodle' && (namesakes.has(owner.name) || candidates.length > 1))
        return `${owner.name} (${owner.number})`
      return candidates.length === 1
        ? candidates[0]!
        : owner.platform === 'canvas'
          ? formatOwnerLabel(owner)
          : owner.name
    }
    const groups = Map.groupBy(submissions, keyOf)
    // Canvas exports the account of its Student View like a real one.
    const members = roster.people.filter(({ name, canvasId }) => canvasId === undefined || name !== 'Test Student')
    for (const person of members) if (!groups.has(person)) groups.set(person, [])
    const all = [...groups].map(([key, own]) => learnerOf(key, own))
    const sameName = [...Map.groupBy(all, ({ name }) => name)].filter(([, same]) => same.length > 1)
    for (const [name, same] of sameName) {
      for (const [i, learner] of same.entries()) {
        if (learner.person)
          learner.name = `${name} (${learner.person.ids[0] ?? learner.person.participants[0] ?? i + 1})`
      }
    }
    const { compare } = new Intl.Collator('en')
    this.all = all.sort((a, b) => compare(a.name, b.name) || (a.name < b.name ? -1 : 1))
    this.shared = [...new Set([...namesakes, ...sameName.map(([name]) => name)])]
    this.named = createPersonLookup(
      this.all.map((learner) => Object.assign(learner, { ids: [...learner.ids, learner.name] })),
    )
  }
}

const ownerOf = ({ uploads }: Delivery): Owner => uploads[0]!.owner

function learnerOf<S extends Delivery>(key: Person | string, submissions: S[]): Learner<S> {
  const uploads = submissions.flatMap((submission) => submission.uploads)
  const aliases = uploads.flatMap(({ owner, place, isFolder }) => [
    formatOwnerLabel(owner),
    owner.name,
    isFolder ? path.basename(place) : stripFileExtension(path.basename(place)),
    ...(owner.platform === 'moodle' ? [`${owner.name} (${owner.number})`] : [owner.number]),
  ])
  const moodleName = uploads.find(({ owner }) => owner.platform === 'moodle')?.owner.name
  // With anonymous marking, Moodle calls everybody Participant.
  if (typeof key === 'string')
    return { name: key, fullName: moodleName === 'Participant' ? undefined : moodleName, ids: aliases, submissions }
  const name = key.name || key.ids[0] || `Participant ${key.participants[0] ?? ''}`.trim()
  return { name, fullName: key.name || undefined, person: key, ids: [...key.ids, key.name, ...aliases], submissions }
}

/**
 * An assignment has one number for each learner, so two numbers for one lesson are two people, and two for two lessons
 * may be one.
 */
function moodleNamesakes(submissions: readonly Delivery[]): Set<string> {
  const entries = submissions
    .filter((one) => ownerOf(one).platform === 'moodle')
    .flatMap((one) =>
      [...one.found, ...one.rejected]
        .filter(({ lesson }) => lesson !== '')
        .map(({ lesson }) => ({ ...ownerOf(one), lesson })),
    )
  const groups = [...Map.groupBy(entries, ({ name, lesson }) => `${lesson} ${name}`).values()]
  return new Set(
    groups.filter((same) => same.some(({ number }) => number !== same[0]!.number)).map((same) => same[0]!.name),
  )
}

/**
 * A Git classroom calls repositories ASSIGNMENT-LOGIN. Returns the beginnings, up to a dash, that several names share.
 */
function commonPrefixes(names: readonly string[]): Set<string> {
  const uses = Map.groupBy([...new Set(names)].flatMap(prefixesOf), (prefix) => prefix)
  return new Set(
    [...uses].filter(([, same]) => same.length > Math.max(1, Math.min(names.length / 2, 4))).map(([prefix]) => prefix),
  )
}

const prefixesOf = (name: string): string[] => [...name.matchAll(/-/g)].map(({ index }) => name.slice(0, index + 1))

function byHand(name: string, prefixes: ReadonlySet<string>, roster: Roster): Person[] {
  const logins = prefixesOf(name)
    .filter((prefix) => prefixes.has(prefix))
    .map((prefix) => name.slice(prefix.length))
  // Only the marks that a browser adds: jane-2 may be somebody else's login.
  const copied = /\(\d\)$/.test(name) ? [withoutCopyMark(name)] : []
  const named = (text: string): Person[] => roster.named(text)
  const found = [named(name), byNameAndNumber(name, roster), ...[...logins, ...copied].map(named)]
  return found.find(({ length }) => length > 0) ?? []
}

/** [GR11] Both have to agree: a number in brackets may be a browser's, and a name may be a namesake's. */
function byNameAndNumber(text: string, roster: Roster): Person[] {
  const { name = '', number = '' } = NUMBERED.exec(text)?.groups ?? {}
  return roster.named(number).filter((person) => nameKey(person.name) === nameKey(name))
}
