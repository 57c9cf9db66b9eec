import { LIBRARY_FILE, getLessonSourcePath, type AuthoringLibrary } from '../../../contract/authoring-library.ts'
import type { Files } from '../../../contract/files.ts'
import type { LessonCard } from '../../../contract/lesson.ts'
import type { UntrustedLessonContext } from '../../../course/lesson/untrusted/read-folder.ts'
import { gunzipBody } from '../../../lib/decompress.ts'

/** What this site offers to a lesson that is read in the page. */
export interface Library extends AuthoringLibrary {
  /** Returns the folder of one of `sources`; undefined for any other lesson. */
  filesOf(id: string): Promise<Files | undefined>
  /** For a lesson that has to stand alone. `part` is shown before its title. */
  around(part: string): UntrustedLessonContext
}

async function fetchData<T>(file: string): Promise<T> {
  try {
    const response = await fetch(new URL(file, document.baseURI))
    return JSON.parse(await (await gunzipBody(response.body!)).text()) as T
  } catch (cause) {
    throw new Error(
      `${file} could not be loaded from this site. Check your connection. Packages for learning platforms do not include this file.`,
      { cause },
    )
  }
}

/** Keeps each folder that has been fetched, because a draft is read again after each edit. */
export function memoizeFolderFetch(fetchFolder: Library['filesOf']): Library['filesOf'] {
  const fetched = new Map<string, Files | undefined>()
  return async (id) => fetched.get(id) ?? fetched.set(id, await fetchFolder(id)).get(id)
}

export async function loadLibrary(cards: readonly LessonCard[]): Promise<Library> {
  const library = await fetchData<AuthoringLibrary>(LIBRARY_FILE)
  const { templates, worlds, builtIn, sources } = library
  const lessons = cards.map(({ id }) => id)
  return {
    ...library,
    filesOf: memoizeFolderFetch(async (id) =>
      sources.includes(id) ? fetchData<Files>(getLessonSourcePath(id)) : undefined,
    ),
    around: (title) => ({
      templates,
      worlds,
      lessons,
      library: { own: lessons, builtIn },
      part: { id: 'own', title, order: 0 },
    }),
  }
}
