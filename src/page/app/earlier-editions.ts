import { SERVED_EDITIONS, type Edition } from '../../contract/edition.ts'
import { applyEdition } from '../../course/editions/apply-edition.ts'
import type { Lesson, LessonInEdition } from '../../contract/lesson.ts'
import { gunzipBody } from '../../lib/decompress.ts'

/** [D14] The lesson in each of its earlier editions, latest first; none if the site has none or cannot be reached. */
export async function fetchEarlierEditions(lesson: Lesson): Promise<LessonInEdition[]> {
  try {
    const response = await fetch(new URL(`lessons/${lesson.id}/${SERVED_EDITIONS}`, document.baseURI))
    const editions = JSON.parse(await (await gunzipBody(response.body!)).text()) as Edition[]
    return editions.map((edition) => applyEdition(lesson, edition))
  } catch {
    return []
  }
}
