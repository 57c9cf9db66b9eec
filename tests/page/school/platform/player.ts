import { Scorm12API } from 'scorm-again'
import type { ScormApi } from '../../../../src/page/school/platform/adapters/scorm-api.ts'
import { scormSession } from '../../../../src/page/school/platform/adapters/scorm.ts'
import type { Session } from '../../../../src/page/school/platform/adapters/session.ts'
import { launchValues, type Track } from './moodle.ts'

/**
 * One SCO on a platform whose player is scorm-again. Its transport is Moodle's: a commit sends only what has changed
 * since the last one, and reports success when the network is down.
 */
export class Player {
  track: Track = {}
  /** Every score that has reached the server. */
  readonly scores: number[] = []
  commits = 0
  network: 'up' | 'down' | 'refusing' = 'up'
  isOpen = true
  /**
   * `standard` refuses more than 4,096 characters of suspend_data; `truncating` accepts any length and stores 4,096.
   */
  limit: 'extended' | 'standard' | 'truncating' = 'extended'
  /** The API of the latest launch. */
  api!: Scorm12API

  launch(values: Track = {}): Session {
    const sent: Track = { ...launchValues(this.track), ...values }
    const api = (this.api = new Scorm12API({
      logLevel: 5,
      lmsCommitUrl: 'commit',
      dataCommitFormat: 'flattened',
      httpService: {
        updateSettings() {},
        processHttpRequest: (_url: string, all: unknown) => this.#receive(all as Track, sent),
      },
    }))
    api.loadFromFlattenedJSON(sent)
    return scormSession(this.#limited(api), {
      now: () => 0,
      isOpen: () => this.isOpen,
      isReachable: async () => this.network !== 'down',
    })
  }

  #receive(all: Track, sent: Track): { result: string; errorCode: number } {
    const changed = Object.fromEntries(Object.entries(all).filter(([name, value]) => sent[name] !== value))
    Object.assign(sent, changed)
    if (this.network === 'refusing') return { result: 'false', errorCode: 101 }
    if (this.network === 'up') {
      this.commits++
      Object.assign(this.track, changed)
      if (changed['cmi.core.score.raw']) this.scores.push(Number(changed['cmi.core.score.raw']))
    }
    return { result: 'true', errorCode: 0 }
  }

  #limited(api: Scorm12API): ScormApi {
    const set = api.LMSSetValue.bind(api)
    api.LMSSetValue = (name: string, value: string): string => {
      if (value.length <= 4096 || this.limit === 'extended') return set(name, value)
      return this.limit === 'standard' ? 'false' : set(name, value.slice(0, 4096))
    }
    return api
  }
}
