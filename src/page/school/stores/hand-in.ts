import { sha256 } from '@noble/hashes/sha2.js'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { toHex } from '../../../lib/bytes.ts'
import { computeFileEdits, selectServiceFiles, type Files } from '../../shared/stores/contract.ts'
import type { Timers } from '../../shared/stores/ports.ts'
import { SchoolError, type SchoolClient } from '../../shared/stores/school/client.ts'

/** The pauses (ms) before the retries of a request whose fate is unknown. */
const PAUSES = [1000, 3000]
const UNCONFIRMED =
  'The school has not confirmed this submission. Check your connection, then hand in again: it will count only once.'

const AGAIN = 'These files have not been sent. Hand in again to send them to that class.'

const isUnknown = (error: unknown): boolean =>
  !(error instanceof SchoolError) || error.status === 0 || error.status >= 500

/** The school's fingerprint of these files: it leaves out the tests, and sorts the others by their paths. */
export function fingerprintSubmission(files: Files): string {
  const sorted = Object.entries(selectServiceFiles(files)).sort(([a], [b]) => (a < b ? -1 : 1))
  return toHex(sha256(new TextEncoder().encode(JSON.stringify(Object.fromEntries(sorted)))))
}

export const isHandedIn = ({ submissions }: OwnStanding, fingerprint: string): boolean =>
  submissions.some((one) => fingerprint.startsWith(one.fingerprint))

/**
 * [SC15] Returns a function that hands in a lesson. Until the school confirms some files, they keep their id, so a lost
 * response cannot cost an attempt.
 */
export function createHandIn(
  school: Pick<SchoolClient, 'send'>,
  lesson: string,
  { timers, newUuid }: { timers: Timers; newUuid(): string },
): (classId: string, files: Files) => Promise<void> {
  let unconfirmed: { id: string; classId: string; files: Files } | null = null
  return async (classId, files) => {
    if (unconfirmed?.classId !== classId || Object.keys(computeFileEdits(unconfirmed.files, files)).length > 0)
      unconfirmed = { id: newUuid(), classId, files }
    const path = `/api/classes/${classId}/submissions/${unconfirmed.id}`
    for (const pause of [...PAUSES, null]) {
      try {
        await school.send('PUT', path, { lesson, files })
        unconfirmed = null
        return
      } catch (error) {
        // [SC180] The new class may have another deadline or limit, which the learner should see first.
        if (error instanceof SchoolError && error.isMoved)
          throw new Error(`${error.message} ${AGAIN}`, { cause: error })
        if (!isUnknown(error)) throw error
        if (pause === null) throw new Error(UNCONFIRMED, { cause: error })
        await new Promise<void>((resolve) => void timers.after(pause, resolve))
      }
    }
  }
}
