import { SERVED_EDITIONS, earlierEditionsSchema, inEdition } from '../../contract/earlier-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { gunzipBody } from '../../lib/decompress.ts'

/** [D14] The lesson in each of its earlier editions, latest first; none if the site has none or cannot be reached. */
export async function earlierEditionsOf(lesson: Lesson): Promise<Lesson[]> {
  try {
    const response = await fetch(new URL(`lessons/${lesson.id}/${SERVED_EDITIONS}`, document.baseURI))
    const text = await (await gunzipBody(response.body!)).text()
    return earlierEditionsSchema.parse(JSON.parse(text)).editions.map((edition) => inEdition(lesson, edition))
  } catch {
    return []
  }
}
