import { createPersonLookup } from '../../grading/roster/match-names.ts'
import type { Learner } from '../classes/learners.ts'
import type { SyllabusEntry, YamlDecision } from '../course/syllabus-entry.ts'

export interface YamlDecisions {
  about(user: string, lesson: string): YamlDecision
  /** The lines that have no effect in this class. */
  unused: { lesson: string; name: string; why: string }[]
}

const NOTHING: YamlDecision = {}

/** [SC178] Anybody can give their account a classmate's name, so only a name that somebody else has vouched for counts. */
const toNamedPerson = ({ id, name, entry, isNameConfirmed }: Learner) => ({
  id,
  name: entry?.name ?? (isNameConfirmed ? name : ''),
  ids: [id, entry?.studentNumber ?? '', entry?.email ?? ''],
})
type NamedLearner = ReturnType<typeof toNamedPerson>

/** The learners as grading.yaml would find them if the names that they have chosen counted, as they did in release 1.1. */
export const withNamesConfirmed = (learners: readonly Learner[]): Learner[] =>
  learners.map((one) => ({ ...one, isNameConfirmed: true }))

const SELF_CHOSEN = 'a learner chose that name, so confirm it or match them to the roster under People'

const toSpelling = (text: string) => ({
  key: text.normalize().trim().toLowerCase(),
  digits: text.replaceAll(/\D/g, ''),
})

/** Whether one letter is wrong, missing or added, or two are swapped. `findClosestName` is too slow for every class page. */
function isOneTypoApart(one: string, other: string): boolean {
  if (Math.abs(one.length - other.length) > 1) return false
  let same = 0
  while (same < one.length && one[same] === other[same]) same++
  const [a, b] = [one.slice(same), other.slice(same)]
  return a.slice(1) === b.slice(1) || a.slice(1) === b || a === b.slice(1) || `${a[1]}${a[0]}${a.slice(2)}` === b
}

/** The file serves all classes, so a name that is unknown here is usually somebody else's, as is a neighbouring number. */
function createTypoLookup(people: readonly NamedLearner[]): (text: string) => NamedLearner[] {
  const spellings = people.flatMap((person) =>
    [person.name, person.ids.at(-1)!].filter((own) => own !== '').map((own) => ({ person, ...toSpelling(own) })),
  )
  return (text) => {
    const { key, digits } = toSpelling(text)
    return spellings.filter((own) => own.digits === digits && isOneTypoApart(own.key, key)).map(({ person }) => person)
  }
}

/** [SC134] Which of a learner's hand-ins a line could change, if it is meant for them. */
function doubtOf({ points, excused, late, extension }: YamlDecision): YamlDecision['doubt'] {
  if (points !== undefined || excused || late) return 'all'
  return extension !== undefined || late === false ? 'late' : undefined
}

/** [SC4] Finds the learners whom grading.yaml names, in the way that `faultline grade` does. */
export function matchYamlDecisions(lessons: readonly SyllabusEntry[], learners: readonly Learner[]): YamlDecisions {
  const [byCell, unused] = [new Map<string, YamlDecision>(), [] as YamlDecisions['unused']]
  const naming = lessons.filter(({ named }) => named.length > 0)
  const all = naming.length === 0 ? [] : learners
  const selfNamed = withNamesConfirmed(all.filter(({ entry, isNameConfirmed }) => entry === null && !isNameConfirmed))
  const people = all.map(toNamedPerson)
  const [find, findSelfNamed] = [createPersonLookup(people), createPersonLookup(selfNamed.map(toNamedPerson))]
  let findMisspelt: ReturnType<typeof createTypoLookup> | undefined

  function explainUnused(name: string, found: NamedLearner[]): [why: string, mayMean: NamedLearner[]] {
    if (found.length > 0)
      return [found.length === 1 ? 'that learner is listed twice' : `it could mean ${found.length} learners`, found]
    const chosen = findSelfNamed(name)
    if (chosen.length > 0) return [SELF_CHOSEN, chosen]
    return ['nobody in this class has that name, number or address', (findMisspelt ??= createTypoLookup(people))(name)]
  }
  for (const { id: lesson, named } of naming)
    for (const [name, written] of named) {
      const found = find(name)
      const aboutOf = (id: string | undefined): YamlDecision => byCell.get(`${id} ${lesson}`) ?? NOTHING
      const before = aboutOf(found[0]?.id)
      if (found.length === 1 && !Object.keys(written).some((key) => key in before)) {
        byCell.set(`${found[0]!.id} ${lesson}`, { ...before, ...written })
        continue
      }
      const [[why, mayMean], doubt] = [explainUnused(name, found), doubtOf(written)]
      unused.push({ lesson, name, why })
      for (const { id } of mayMean)
        if (doubt && aboutOf(id).doubt !== 'all') byCell.set(`${id} ${lesson}`, { ...aboutOf(id), doubt })
    }
  return { about: (user, lesson) => (byCell.size > 0 && byCell.get(`${user} ${lesson}`)) || NOTHING, unused }
}
