import type { ScormApi } from './scorm-api.ts'
import { MAX_RESUME_DATA_LENGTH, OPEN_AGAIN, PlatformError, platformUnreachableError, type Session } from './session.ts'

export interface ScormPorts {
  /** A clock in ms. */
  now(): number
  /** Whether the platform's window still exists. Its API outlives it, but can no longer send anything. */
  isOpen(): boolean
  /**
   * Whether the platform's server responds. A commit does not tell: without a network, Moodle falls back to sendBeacon
   * and reports success (DoRequest in mod/scorm/request.js).
   */
  isReachable(): Promise<boolean>
}

const STATUS = 'cmi.core.lesson_status'
const SCORE = 'cmi.core.score.raw'
const SUSPEND_DATA = 'cmi.suspend_data'
type Values = Partial<Record<typeof STATUS | typeof SCORE | typeof SUSPEND_DATA, string>>

/** The length of suspend_data in SCORM 1.2, and in Moodle unless its "SCORM standards mode" is on. */
const STANDARD_ROOM = 4096
const EXTENDED_ROOM = 64_000
const NOT_INITIALISED = '301'

/**
 * Moodle sends only the values that have changed since the last commit, even if that commit failed (CollectData in
 * mod/scorm/datamodels/scorm_12.js). A retry therefore commits a slightly different, harmless value first.
 */
const NUDGED: Record<string, (value: string) => string> = {
  [STATUS]: () => 'incomplete',
  [SCORE]: (percent) => Math.max(0, Number(percent) - 0.01).toFixed(2),
  [SUSPEND_DATA]: (text) => text.slice(0, -1),
}

/** Begins the visit at once, because the platform names the learner only after that. */
export function scormSession(api: ScormApi, ports: ScormPorts): Session {
  const get = (name: string): string => String(api.LMSGetValue(name) ?? '')
  const trySet = (name: string, value: string): boolean => String(api.LMSSetValue(name, value)) === 'true'

  if (String(api.LMSInitialize('')) !== 'true')
    throw new PlatformError(`The platform did not start a session for this page. ${OPEN_AGAIN}`)
  const began = ports.now()
  const write = writerOf(api, ports)
  const isRecorded = !['browse', 'review'].includes(get('cmi.core.lesson_mode'))
  const known = { status: get(STATUS), percent: Number(get(SCORE)) || 0, suspendData: get(SUSPEND_DATA) }
  let room: number | undefined

  /** Some platforms accept any length and then cut it off, so the larger limit counts only where it is enforced. */
  function measureRoom(): number {
    const present = get(SUSPEND_DATA)
    const accepts = (length: number): boolean =>
      trySet(SUSPEND_DATA, present.padEnd(length, '.')) && get(SUSPEND_DATA).length === length
    const isExtended = accepts(EXTENDED_ROOM) && !trySet(SUSPEND_DATA, present.padEnd(EXTENDED_ROOM + 1, '.'))
    trySet(SUSPEND_DATA, present)
    return isExtended ? MAX_RESUME_DATA_LENGTH : STANDARD_ROOM
  }

  return {
    learner: get('cmi.core.student_id'),
    async begin() {
      if (isRecorded && ['', 'not attempted'].includes(known.status)) {
        // Without a status, platforms mark the visit as completed when it ends.
        await write({ [STATUS]: 'incomplete' })
        known.status = 'incomplete'
      }
      return { returnAddress: null, isRecorded }
    },
    async report({ score, isComplete }) {
      // Platforms accept two decimals.
      const percent = Math.round(score * 1e4) / 100
      if (isRecorded && known.status !== 'passed' && (isComplete || percent > known.percent)) {
        // Platforms need not support these two. Without them, a score is out of 100.
        trySet('cmi.core.score.min', '0')
        trySet('cmi.core.score.max', '100')
        await write({ [SCORE]: String(percent), ...(isComplete && { [STATUS]: 'passed' }) })
        Object.assign(known, { percent, ...(isComplete && { status: 'passed' }) })
      }
      return known.percent / 100
    },
    load: async () => known.suspendData,
    room: (wanted) => (wanted <= STANDARD_ROOM ? STANDARD_ROOM : (room ??= measureRoom())),
    save: (resumeData) => write({ [SUSPEND_DATA]: resumeData }),
    end(unsaved) {
      if (unsaved !== undefined) trySet(SUSPEND_DATA, unsaved)
      // Without this, some platforms start a new attempt next time and drop the result.
      trySet('cmi.core.exit', 'suspend')
      trySet('cmi.core.session_time', timespan(ports.now() - began))
      api.LMSFinish('')
    },
  }
}

/** Returns a function that sets values and commits them. It rejects unless they have arrived. */
function writerOf(api: ScormApi, { isOpen, isReachable }: ScormPorts): (values: Values) => Promise<void> {
  const unconfirmed = new Set<string>()
  const set = (name: string, value: string): void => {
    if (String(api.LMSSetValue(name, value)) !== 'true') throw refusalOf(api)
  }
  const commit = (): void => {
    if (String(api.LMSCommit('')) !== 'true' || Number(api.LMSGetLastError()) > 0) throw refusalOf(api)
  }
  return async (values) => {
    if (!isOpen()) throw new PlatformError(`The platform’s window has been closed. ${OPEN_AGAIN}`)
    const entries = Object.entries(values)
    const retried = entries.filter(([name]) => unconfirmed.has(name))
    try {
      for (const [name, value] of retried) set(name, NUDGED[name]!(value))
      if (retried.length > 0) commit()
    } finally {
      // Whatever happens, the end of the visit must find the right values.
      for (const [name, value] of entries) {
        unconfirmed.add(name)
        set(name, value)
      }
    }
    commit()
    if (!(await isReachable())) throw platformUnreachableError()
    for (const [name] of entries) unconfirmed.delete(name)
  }
}

function refusalOf(api: ScormApi): PlatformError {
  const code = String(api.LMSGetLastError())
  if (code === NOT_INITIALISED) return new PlatformError(`Your platform session has ended. ${OPEN_AGAIN}`)
  const words =
    Number(code) > 0
      ? `The platform reported “${String(api.LMSGetErrorString(code))}”.`
      : 'The platform rejected the data.'
  return new PlatformError(`${words} If this continues, reopen this page from your course on the platform.`, {
    canRetry: true,
  })
}

/** 0001:02:03 */
const timespan = (ms: number): string =>
  [ms / 3.6e6, (ms / 6e4) % 60, (ms / 1e3) % 60]
    .map((part, i) => String(Math.floor(part)).padStart(i === 0 ? 4 : 2, '0'))
    .join(':')
