import * as z from 'zod/mini'
import { filesSchema } from '../../../../../contract/files.ts'
import { FOLDER_ENDPOINTS, type Folder } from '../../../../../contract/folder.ts'

/** The folder that `faultline open` serves, beside this very page. */

const readingSchema = z.object({
  name: z.string(),
  id: z.string(),
  files: filesSchema,
  left: z.array(z.object({ path: z.string(), why: z.string() })),
})
const writtenSchema = z.object({ written: z.boolean() })
const problemSchema = z.object({ error: z.string() })

/**
 * Request bodies up to this size (bytes) are sent even if the page closes meanwhile. The browser's own limit is 64 KB.
 */
const OUTLIVES_THE_PAGE = 60_000

export async function servedFolder(base: string, token: string): Promise<Folder> {
  const ask = async (name: string, init: RequestInit = {}): Promise<unknown> => {
    const response = await fetch(new URL(name, base), {
      ...init,
      cache: 'no-cache',
      headers: { ...init.headers, authorization: `Bearer ${token}` },
    }).catch(() => null)
    if (response === null)
      throw new Error('The folder cannot be reached: `faultline open` has stopped. Start it again to continue.')
    const answer: unknown = await response.json().catch(() => null)
    if (response.ok) return answer
    const problem = problemSchema.safeParse(answer)
    throw new Error(
      problem.success
        ? problem.data.error
        : `\`faultline open\` responded with status ${response.status}. Check its terminal.`,
    )
  }
  const read = async () => readingSchema.parse(await ask(FOLDER_ENDPOINTS.files))

  const { name, id } = await read()
  return {
    name,
    id,
    async read() {
      const { files, left } = await read()
      return { files, left }
    },
    async write(path, text, before) {
      const body = JSON.stringify({ path, text, before })
      const keepalive = new TextEncoder().encode(body).length < OUTLIVES_THE_PAGE
      const answer = await ask(FOLDER_ENDPOINTS.file, {
        method: 'PUT',
        headers: { 'content-type': 'application/json' },
        body,
        keepalive,
      })
      return writtenSchema.parse(answer).written
    },
    watch(changed) {
      const address = new URL(FOLDER_ENDPOINTS.changes, base)
      address.searchParams.set('token', token)
      const source = new EventSource(address)
      source.addEventListener('change', changed)
      // Notices when the server disappears. When it comes back, changes may have been missed.
      for (const turn of ['error', 'open']) source.addEventListener(turn, changed)
      return () => source.close()
    },
  }
}
