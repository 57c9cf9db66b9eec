import type { Lesson } from './lesson.ts'

/** `entry`: a file or a folder, as `locked` names it. */
export const isLockedBy = (path: string, entry: string): boolean =>
  path === entry || path.startsWith(`${entry.replace(/\/$/, '')}/`)

const MODULE = /^(.*?)(?:__pycache__\/)?([^/.]+)(?:\.[^/]+)?\.(?:pyc?|so)$/

/** The path by which Python imports a file: shop/db for both shop/db.py and shop/db/__init__.py. */
function moduleOf(path: string): string | undefined {
  const [, folder, name] = MODULE.exec(path) ?? []
  return name && `${folder}${name}`.replace(/\/__init__$/, '')
}

/** Python prefers a package to a module of the same name, and a module to a folder that has no __init__.py. */
function hidesModule(path: string, given: string): boolean {
  const [own, other] = [moduleOf(path), moduleOf(given)]
  if (own === undefined || other === undefined) return false
  return own === other || (other.startsWith(`${own}/`) && !path.startsWith(`${own}/`))
}

/** [G85] Whether the author has locked this path, or it is a new file that Python would import in place of a locked one. */
export function isLocked({ start, locked = [] }: Pick<Lesson, 'start' | 'locked'>, path: string): boolean {
  const isListed = (one: string): boolean => locked.some((entry) => isLockedBy(one, entry))
  if (isListed(path)) return true
  return !Object.hasOwn(start, path) && Object.keys(start).some((given) => isListed(given) && hidesModule(path, given))
}

/** [G85] Whether the Dockerfile in a service's folder is locked, and with it the way in which the service is started. */
export const hasLockedDockerfile = (lesson: Pick<Lesson, 'start' | 'locked'>, context: string): boolean => {
  const path = context === '' ? 'Dockerfile' : `${context}/Dockerfile`
  return Object.hasOwn(lesson.start, path) && isLocked(lesson, path)
}
