import { SERVED_EDITIONS, earlierEditionsSchema, applyEarlierEdition } from '../../contract/earlier-editions.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { gunzipBody } from '../../lib/decompress.ts'

/** [D14] The lesson in each of its earlier editions, latest first; none if the site has none or cannot be reached. */
export async function fetchEarlierEditions(lesson: Lesson): Promise<Lesson[]> {
  try {
    const response = await fetch(new URL(`lessons/${lesson.id}/${SERVED_EDITIONS}`, document.baseURI))
    const text = await (await gunzipBody(response.body!)).text()
    return earlierEditionsSchema.parse(JSON.parse(text)).editions.map((edition) => applyEarlierEdition(lesson, edition))
  } catch {
    return []
  }
}
