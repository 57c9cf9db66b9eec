import { COMBINED_FORMAT } from '../../lab/nginx/config.ts'
import { textOfByteString } from '../../lib/bytes.ts'
import { isoSecond } from '../../lib/calendar.ts'
import { getHeader } from '../../protocols/http/header.ts'
import type { ServerIo } from '../server.ts'
import type { RequestContext } from './state.ts'
import { toHexByte } from './uri.ts'
import { expand } from './variables.ts'

/** A line of the error log. The numbers of the master and the worker are those of a container. */
export const errorLine = ({ wall }: ServerIo, level: string, message: string, pid = 1): string =>
  `${isoSecond(wall).replaceAll('-', '/').replace('T', ' ').slice(0, -1)} [${level}] ${pid}#${pid}: ${textOfByteString(message)}`

export function logError({ io, state, request }: RequestContext, message: string, level = 'error'): void {
  const { remote, server, line, proxying, attempts, fd, work } = request
  const [host, referrer] = [getHeader(request, 'host'), getHeader(request, 'referer')]
  const address = proxying && attempts.at(-1)?.address
  const parts = [
    `*${state.clients.get(fd)?.number} ${message}`,
    `client: ${remote.host}`,
    `server: ${server.names[0]}`,
    `request: "${line}"`,
    address && `upstream: "http://${address}${proxying.uri}"`,
    host && `host: "${host}"`,
    referrer && `referrer: "${referrer}"`,
  ]
  io.log(errorLine(io, level, parts.filter(Boolean).join(', '), 29), work)
}

/** Every access log goes to the container's output, whatever its file. */
export function logAccess(turn: RequestContext): void {
  const { accessLogs } = turn.request.scope.settings
  if (accessLogs.includes('')) return
  const format = turn.state.config.logFormats.get(accessLogs[0]!) ?? COMBINED_FORMAT
  const line = expand(turn, format, (value) => value.replace(/[^ -~]|["\\]/g, (one) => `\\x${toHexByte(one)}`) || '-')
  turn.io.log(textOfByteString(line), turn.request.work)
}
