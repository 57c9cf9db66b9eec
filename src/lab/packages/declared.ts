import type { Place, Requirement } from './requirement.ts'

/** A requirement, and the line that contains it. */
interface Asked extends Requirement {
  place: Place
  /** The values of its --hash options, such as `sha256:9f86…`, if it has any. */
  hashes?: string[]
}

/** The packages for which a project asks. */
export interface Declared {
  asked: Asked[]
  /** Version constraints by package name. They apply only if the package is needed. */
  constraints: Map<string, string>
  /** Lines that name a package in a way that is not supported here. */
  unread: { place: Place; message: string }[]
  /** Folders in the container with the project's own packages, which are installed as well. */
  own: string[]
}

export const nothing = (): Declared => ({ asked: [], constraints: new Map(), unread: [], own: [] })

/** Whether there is nothing to fetch, report or install. */
export const isNothing = ({ asked, unread, own }: Declared): boolean => asked.length + unread.length + own.length === 0
