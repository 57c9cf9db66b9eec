import type { Settings } from '../../lab/nginx/config.ts'
import type { Head } from '../../protocols/http/decoder.ts'

/** [NG5] nginx reads a head into buffers of a fixed size. Source: nginx/src/http/ngx_http_request.c */

const LINE_END = 2
/** The default of `client_header_buffer_size`, which is filled before the large buffers are. */
const FIRST_BUFFER = 1024

const lineSizes = ({ headers }: Head): number[] => [
  ...headers.map(([name, value]) => `${name}: ${value}`.length + LINE_END),
  LINE_END,
]

/** The status for a request whose head does not fit. No line may be split between two buffers. */
export function refuseLargeHead(head: Head, { count, size }: Settings['headerBuffers']): 400 | 414 | null {
  const first = `${head.method} ${head.path} HTTP/1.1`.length + LINE_END
  if (first > size) return 414
  let [room, left] = [FIRST_BUFFER, count]
  for (const line of [first, ...lineSizes(head)]) {
    if (line > room) [room, left] = [size, left - 1]
    if (line > room || left < 0) return 400
    room -= line
  }
  return null
}

export const responseHeadSize = (head: Head): number =>
  lineSizes(head).reduce((sum, line) => sum + line, `HTTP/1.1 ${head.status} ${head.reason ?? ''}`.length + LINE_END)
