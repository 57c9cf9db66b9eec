import { findClosestName } from '../../lab/problems.ts'

/** Marks a name as that of a built-in part or lesson: faultline/timeouts. */
export const BUILT_IN_PREFIX = 'faultline/'

/** The ids that a name can stand for: of parts, or of lessons. */
export interface Library {
  own: readonly string[]
  builtIn: readonly string[]
}

export interface ResolvedName {
  id: string
  isBuiltIn: boolean
}

const folderOf = (id: string): string => id.slice(id.lastIndexOf('/') + 1)

/** `timeouts` for 04-resilience/01-timeouts. */
export const shortName = (id: string): string => folderOf(id).replace(/^\d+-/, '')

/** The name that fits nothing else. */
export const fullName = ({ id, isBuiltIn }: ResolvedName): string => (isBuiltIn ? BUILT_IN_PREFIX + id : id)

/** All the ways to write an id: 04-resilience/01-timeouts, 01-timeouts, resilience/timeouts and timeouts. */
const namesOf = (id: string): string[] => [id, folderOf(id), id.replace(/(^|\/)\d+-/g, '$1'), shortName(id)]

/** People paste paths as their shell completes them. */
const tidy = (name: string): string =>
  name
    .replaceAll('\\', '/')
    .replace(/^(\.\/)?(lessons\/)?/, '')
    .replace(/\/+$/, '')

/** Everything that a name can mean. Without the prefix, it is a built-in one only if no other has that name. */
export function resolveLessonName(name: string, { own, builtIn }: Library): ResolvedName[] {
  const given = tidy(name)
  const among = (ids: readonly string[], wanted: string, isBuiltIn: boolean): ResolvedName[] =>
    ids.filter((id) => namesOf(id).includes(wanted)).map((id) => ({ id, isBuiltIn }))
  const found = among(own, given, false)
  return found.length > 0
    ? found
    : among(builtIn, given.startsWith(BUILT_IN_PREFIX) ? given.slice(BUILT_IN_PREFIX.length) : given, true)
}

export const hasPrefix = (name: string): boolean => tidy(name).startsWith(BUILT_IN_PREFIX)

/** The name that was probably meant by one that means nothing; null if none is close. */
export function suggestLessonName(name: string, { own, builtIn }: Library): string | null {
  const bare = tidy(name).replace(/^faultline[/:]\s*/i, '')
  const closest = (ids: readonly string[]): string | null => {
    const names = ids.flatMap(namesOf)
    return names.includes(bare) ? bare : findClosestName(bare, names)
  }
  const near = closest([...own, ...builtIn])
  if (near === null) return null
  const has = (ids: readonly string[]): boolean => ids.some((id) => namesOf(id).includes(near))
  return has(own) && !(hasPrefix(name) && has(builtIn)) ? near : BUILT_IN_PREFIX + near
}
