import * as z from 'zod/mini'
import { filesSchema } from '../../../../../contract/files.ts'
import { FOLDER_ENDPOINTS, type ServedFolder } from '../../../../../contract/folder.ts'

/** The folder that `faultline open` or `faultline author` serves, beside this very page. */

const readingSchema = z.object({
  name: z.string(),
  id: z.string(),
  command: z.string(),
  isReadOnly: z.boolean(),
  files: filesSchema,
  left: z.array(z.object({ path: z.string(), why: z.string() })),
})
const writtenSchema = z.object({ written: z.boolean() })
const problemSchema = z.object({ error: z.string() })

/**
 * Request bodies up to this size (bytes) are sent even if the page closes meanwhile. The browser's own limit is 64 KB.
 */
const OUTLIVES_THE_PAGE = 60_000

export async function servedFolder(base: string, token: string): Promise<ServedFolder> {
  let server = 'the command that serves it'
  const ask = async (name: string, init: RequestInit = {}): Promise<unknown> => {
    const response = await fetch(new URL(name, base), {
      ...init,
      cache: 'no-cache',
      headers: { ...init.headers, authorization: `Bearer ${token}` },
    }).catch(() => null)
    if (response === null)
      throw new Error(`The folder cannot be reached: ${server} has stopped. Start it again to continue.`)
    const answer: unknown = await response.json().catch(() => null)
    if (response.ok) return answer
    const problem = problemSchema.safeParse(answer)
    throw new Error(
      problem.success
        ? problem.data.error
        : `The folder cannot be used: ${server} responded with status ${response.status}. Check its terminal.`,
    )
  }
  const read = async () => readingSchema.parse(await ask(FOLDER_ENDPOINTS.files))

  const { name, id, command, isReadOnly } = await read()
  server = `\`faultline ${command}\``
  const address = new URL(FOLDER_ENDPOINTS.changes, base)
  address.searchParams.set('token', token)
  const listen = shareEvents(address)
  return {
    name,
    id,
    isReadOnly,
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
      // Notices when the server disappears. When it comes back, changes may have been missed.
      const stops = ['change', 'error', 'open'].map((event) => listen(event, changed))
      return () => stops.forEach((stop) => stop())
    },
    listen: (event, heard) => listen(event, (data) => heard(JSON.parse(data))),
  }
}

/** All listeners share one connection while there are any, because a browser opens only six to a server. */
function shareEvents(address: URL): (event: string, heard: (data: string) => void) => () => void {
  let source: EventSource
  let listeners = 0
  return (event, heard) => {
    if (listeners++ === 0) source = new EventSource(address)
    else if (event === 'open' && source.readyState === source.OPEN) heard('')
    const listener = ({ data }: MessageEvent<string>): void => heard(data)
    source.addEventListener(event, listener)
    return () => {
      source.removeEventListener(event, listener)
      if (--listeners === 0) source.close()
    }
  }
}
