import { SERVED_EDITIONS, unpackServedEditions, type ServedEditions } from '../../../contract/served-editions.ts'
import { applyEdition } from '../../../course/editions/apply-edition.ts'
import type { Lesson, LessonInEdition } from '../../../contract/lesson.ts'
import { gunzipBody } from '../../../lib/decompress.ts'

/** [D14] The lesson in each of its earlier editions, latest first; none if the site has none or cannot be reached. */
export async function fetchEarlierEditions(lesson: Lesson): Promise<LessonInEdition[]> {
  try {
    const response = await fetch(new URL(`lessons/${lesson.id}/${SERVED_EDITIONS}`, document.baseURI))
    const served = JSON.parse(await (await gunzipBody(response.body!)).text()) as ServedEditions
    return unpackServedEditions(served).map((edition) => applyEdition(lesson, edition))
  } catch {
    return []
  }
}
