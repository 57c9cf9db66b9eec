import type { Files } from './files.ts'

/** The folder of a site with what only the editor for lessons needs. */
export const AUTHORING = 'authoring'

export const LIBRARY_FILE = `${AUTHORING}/library.json.gz`

/** Holds the files of a lesson's folder. */
export const getLessonSourcePath = (id: string): string => `${AUTHORING}/${id}.json.gz`

/** What a lesson that is read in the page can build on. */
export interface AuthoringLibrary {
  templates: Record<string, Files>
  /** The world.ts of each of the site's lessons that has one. */
  worlds: Record<string, string>
  /** The ids of all built-in lessons, whether or not the site has them. */
  builtIn: string[]
  /** The ids of the lessons whose folders the site has. */
  sources: string[]
}
