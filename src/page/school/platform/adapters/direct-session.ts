import { toHex } from '../../../../lib/bytes.ts'
import { Cmi5Session } from './cmi5.ts'
import { readLaunch } from './cmi5-launch.ts'
import { scormSession } from './scorm.ts'
import { findApi } from './scorm-api.ts'
import { OPEN_AGAIN, PlatformError, type Session } from './session.ts'
import { createVisitStorage } from './visit.ts'

/** Starts the session with the platform that has opened this window. Throws a PlatformError if there is none. */
export const startDirectSession = (kind: string): Session => (kind === 'cmi5' ? ofCmi5() : ofScorm())

function ofScorm(): Session {
  const api = findApi(window)
  if (api === null) throw new PlatformError(`This page was opened outside the platform. ${OPEN_AGAIN}`)
  return scormSession(api, { now: () => performance.now(), isOpen: () => findApi(window) !== null, isReachable })
}

/**
 * A SCORM package has the same origin as its platform, so any response for one of its files shows that the server is
 * there.
 */
async function isReachable(): Promise<boolean> {
  // Apps play downloaded packages offline, and send the results later.
  if (!location.protocol.startsWith('http')) return true
  const request = {
    method: 'HEAD',
    cache: 'no-store',
    redirect: 'manual',
    signal: AbortSignal.timeout(20_000),
  } as const
  return fetch('index.html', request).then(
    () => true,
    () => false,
  )
}

function ofCmi5(): Session {
  const launch = readLaunch(location.search)
  return new Cmi5Session(launch, {
    fetch: (...asked) => fetch(...asked),
    visit: createVisitStorage(launch.fetch, () => sessionStorage),
    now: () => Date.now(),
    newUuid,
  })
}

/** Not crypto.randomUUID: that exists on secure origins only. */
function newUuid(): string {
  const hex = toHex(crypto.getRandomValues(new Uint8Array(16)))
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20)}`
}
