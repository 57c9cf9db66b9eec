import { isTrafficFault } from '../../contract/faults.ts'
import { CheckMistake, type Answer, type JudgeRequest } from './judge-protocol.ts'

/** What pytest's plugin says about the tests themselves. */
const BOOKKEEPING = new Set(['alive', 'ready', 'collected', 'next', 'broken', 'started', 'finished', 'unseen_seed'])
const CALLS = new Set(['open', 'send', 'at_once', 'sleep', 'arm', 'clear', 'crash', 'stop', 'restart', 'wait_ready'])

/**
 * [DF4] Keeps a candidate's tests to what callers see. Logs, events, files and the lab's searches would show them the
 * source. The tests run in the plugin's own process, so the plugin cannot be the one to refuse.
 */
export class CallerGuard {
  readonly #limit: number
  #calls = 0
  /** A test could announce a further one, to renew its calls. Only the lab's own list says how many there are. */
  #testsLeft: number | null = null

  constructor(limit: number) {
    this.#limit = limit
  }

  async serve(request: JudgeRequest, serve: () => Promise<Answer>): Promise<Answer> {
    if (request.op === 'collected') this.#testsLeft ??= request.checks.length
    if (request.op === 'started' && this.#testsLeft) {
      this.#testsLeft--
      // The fixture's own call is free.
      this.#calls = -1
    }
    if (BOOKKEEPING.has(request.op)) return serve()
    if (!CALLS.has(request.op))
      throw new CheckMistake(
        'these tests see only what callers see: use requests, faults, lab.sleep(), lab.restart() and lab.wait_ready()',
      )
    if (request.op === 'arm' && !isTrafficFault(request.spec.type))
      throw new CheckMistake('these tests can inject only network, HTTP and broker faults')
    if (++this.#calls > this.#limit)
      throw new CheckMistake(`each of these tests can call the lab only ${this.#limit} times: remove some calls`)
    const answer = await serve()
    // These quote the service's log.
    return 'problem' in answer && answer.problem ? { ...answer, problem: 'a service did not start', log: [] } : answer
  }
}
