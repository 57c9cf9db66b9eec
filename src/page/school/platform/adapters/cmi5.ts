import type { Launch } from './cmi5-launch.ts'
import { isSecureAddress } from '../../../../contract/lms-launcher.ts'
import { isJudged, neededScore, readLaunchData, type LaunchData } from './launch-data.ts'
import { MAX_RESUME_DATA_LENGTH, OPEN_AGAIN, PlatformError } from './session.ts'
import type { SessionStart, Session, Standing } from './session.ts'
import { buildXapiStatement, VERBS, type Verb } from './statement.ts'
import type { Visit, VisitStorage } from './visit.ts'
import { fetchToken, createXapiClient, type XapiClient } from './xapi.ts'

export interface Cmi5Ports {
  fetch: typeof globalThis.fetch
  visit: VisitStorage
  /** The wall clock, in ms since 1970. */
  now(): number
  newUuid(): string
}

/** The document in the State API that holds the learner's results and files. */
const STATE_ID = 'faultline.resume'

interface Opened {
  ask: XapiClient
  data: LaunchData
}

/** A visit to a cmi5 platform, which tracks it by xAPI statements. */
export class Cmi5Session implements Session {
  readonly learner: string
  readonly #launch: Launch
  readonly #ports: Cmi5Ports
  readonly #visit: Visit
  #opening: Promise<Opened> | null = null
  #opened: Opened | null = null
  /** The best score reported in this visit. */
  #best = 0

  constructor(launch: Launch, ports: Cmi5Ports) {
    this.learner = launch.registration
    this.#launch = launch
    this.#ports = ports
    this.#visit = ports.visit.read() ?? { token: '', began: ports.now(), said: [] }
  }

  async begin(): Promise<SessionStart> {
    const { data } = await this.#open()
    const { returnURL } = data
    return {
      returnAddress: typeof returnURL === 'string' && isSecureAddress(returnURL) ? returnURL : null,
      isRecorded: isJudged(data),
    }
  }

  async report({ score, isComplete }: Standing): Promise<number> {
    const opened = await this.#open()
    const hasPassed = isComplete || score >= neededScore(opened.data)
    if (!isJudged(opened.data) || (!hasPassed && score <= this.#best)) return this.#best
    await this.#recall(opened, 'passed')
    await this.#recall(opened, 'completed')
    if (hasPassed) {
      await this.#say(opened, 'passed', score)
      await this.#say(opened, 'completed')
    } else if (!this.#visit.said.includes('passed')) {
      await opened.ask('statements', { statement: this.#statement(opened, 'progressed', score) })
    }
    this.#best = Math.max(this.#best, score)
    return this.#best
  }

  async load(): Promise<string> {
    const { ask } = await this.#open()
    const state = (await ask('activities/state', { query: this.#stateQuery(), mayBeMissing: true })) as {
      resumeData?: unknown
    } | null
    return typeof state?.resumeData === 'string' ? state.resumeData : ''
  }

  room(): number {
    return MAX_RESUME_DATA_LENGTH
  }

  async save(resumeData: string): Promise<void> {
    const { ask } = await this.#open()
    await ask('activities/state', { query: this.#stateQuery(), document: { resumeData } })
  }

  end(unsaved?: string): void {
    if (this.#opened === null || this.#visit.said.includes('terminated')) return
    const { ask } = this.#opened
    // The page is closing, so it can neither wait for a response nor tell anybody of a failure.
    void Promise.allSettled([
      unsaved !== undefined &&
        ask('activities/state', { query: this.#stateQuery(), document: { resumeData: unsaved }, isLast: true }),
      ask('statements', { statement: this.#statement(this.#opened, 'terminated'), isLast: true }),
    ])
    this.#remember('terminated')
  }

  #stateQuery(): Record<string, string> {
    const { activityId, actor: agent, registration } = this.#launch
    return { activityId, agent, registration, stateId: STATE_ID }
  }

  /** Opens the visit once; after a failure, the next call tries again. */
  #open(): Promise<Opened> {
    this.#opening ??= this.#introduce().catch((error: unknown) => {
      this.#opening = null
      throw error
    })
    return this.#opening
  }

  async #introduce(): Promise<Opened> {
    if (this.#visit.said.includes('terminated'))
      throw new PlatformError(`Your platform session ended when this page was closed or reloaded. ${OPEN_AGAIN}`)
    if (this.#visit.token === '') {
      this.#visit.token = await fetchToken(this.#launch, this.#ports.fetch)
      this.#remember()
    }
    const ask = createXapiClient(this.#launch, this.#visit.token, this.#ports.fetch)
    const opened = { ask, data: await readLaunchData(ask, this.#launch) }
    await this.#say(opened, 'initialized')
    this.#opened = opened
    return opened
  }

  /**
   * The platform accepts this statement once per enrolment. It may already have one from another browser, or one whose
   * response was lost.
   */
  async #recall({ ask }: Opened, verb: Verb): Promise<void> {
    if (this.#visit.said.includes(verb)) return
    const { activityId: activity, actor: agent, registration } = this.#launch
    const found = (await ask('statements', {
      query: { agent, activity, registration, verb: VERBS + verb, limit: '1' },
    }).catch(() => null)) as { statements?: unknown[] } | null
    if ((found?.statements?.length ?? 0) > 0) this.#remember(verb)
  }

  /** Sends a statement once per visit. */
  async #say(opened: Opened, verb: Verb, score?: number): Promise<void> {
    if (this.#visit.said.includes(verb)) return
    await opened.ask('statements', { statement: this.#statement(opened, verb, score) })
    this.#remember(verb)
  }

  #remember(verb?: Verb): void {
    if (verb !== undefined) this.#visit.said.push(verb)
    this.#ports.visit.write(this.#visit)
  }

  #statement({ data: { contextTemplate, masteryScore } }: Opened, verb: Verb, score?: number): object {
    const at = this.#ports.now()
    return buildXapiStatement(verb, {
      launch: this.#launch,
      contextTemplate,
      masteryScore,
      score,
      id: this.#ports.newUuid(),
      at,
      duration: at - this.#visit.began,
    })
  }
}
