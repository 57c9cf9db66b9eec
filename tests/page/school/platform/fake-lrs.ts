import type { Launch } from '../../../../src/page/school/platform/adapters/cmi5-launch.ts'

export interface Statement {
  id: string
  timestamp: string
  actor: unknown
  verb: { id: string }
  object: { id: string }
  context: {
    registration: string
    contextActivities: { category?: { id: string }[]; grouping?: { id: string }[] }
    extensions: Record<string, unknown>
  }
  result?: { score?: { scaled: number }; success?: boolean; completion?: boolean; duration?: string }
}

const CMI5 = 'https://w3id.org/xapi/cmi5/context'
const ACTOR = { objectType: 'Agent', account: { homePage: 'https://lms.example', name: 'jane' } }
const REGISTRATION = '760e3480-ba55-4991-94b0-01820dbd23a2'
const SESSION = `${CMI5}/extensions/sessionid`
export const verbOf = ({ verb }: Statement): string => verb.id.replace('http://adlnet.gov/expapi/verbs/', '')

/**
 * A cmi5 platform for one lesson and one learner. It refuses everything that the specification forbids (sections 7 to
 * 10 of github.com/AICC/CMI-5_Spec_Current).
 */
export class FakeLrs {
  data: Record<string, unknown> = { launchMode: 'Normal', moveOn: 'CompletedAndPassed', masteryScore: 1 }
  readonly statements: Statement[] = []
  /** The reasons why requests were refused. */
  readonly refused: string[] = []
  /** The lesson's own documents in the State API. */
  readonly documents = new Map<string, string>()
  isDown = false
  isStateDown = false
  /** If true, the platform accepts requests but does not respond. */
  isMute = false
  #visits = 0
  readonly #tokens = new Map<string, string | null>()

  launch(): Launch {
    const fetch = `https://lms.example/token?visit=${++this.#visits}`
    this.#tokens.set(fetch, `token-${this.#visits}`)
    return {
      endpoint: 'https://lms.example/xapi/',
      fetch,
      actor: JSON.stringify(ACTOR),
      registration: REGISTRATION,
      activityId: 'https://lms.example/au/1',
    }
  }

  readonly fetch = async (address: string | URL | Request, init: RequestInit = {}): Promise<Response> => {
    const url = new URL(String(address))
    if (this.isDown) throw new TypeError('Failed to fetch')
    if (url.pathname === '/token') return this.#tokenFor(url.href, init)
    const headers = new Headers(init.headers)
    if (
      headers.get('authorization') !== `Basic token-${this.#visits}` ||
      headers.get('x-experience-api-version') !== '1.0.3'
    )
      return this.#refuse('no access')
    const isOfLearner = JSON.stringify(ACTOR) === url.searchParams.get('agent')
    switch (`${init.method} ${url.pathname}`) {
      case 'GET /xapi/activities/state':
      case 'PUT /xapi/activities/state':
        return isOfLearner ? this.#state(url.searchParams, init) : this.#refuse('another learner')
      case 'GET /xapi/agents/profile':
        return isOfLearner ? new Response('', { status: 404 }) : this.#refuse('another learner')
      case 'GET /xapi/statements':
        return Response.json({
          statements: this.statements.filter(({ verb }) => verb.id === url.searchParams.get('verb')),
        })
      case 'POST /xapi/statements':
        return this.#take(JSON.parse(String(init.body)) as Statement)
      default:
        return this.#refuse(`${init.method} ${url.pathname}`)
    }
  }

  #tokenFor(address: string, { method }: RequestInit): Response {
    const token = this.#tokens.get(address)
    this.#tokens.set(address, null)
    return Response.json(
      method === 'POST' && token != null
        ? { 'auth-token': token }
        : { 'error-code': '1', 'error-text': 'The token was handed out before.' },
    )
  }

  #state(query: URLSearchParams, { method, body }: RequestInit): Response {
    const id = query.get('stateId') ?? ''
    if (query.get('registration') !== REGISTRATION || query.get('activityId') !== 'https://lms.example/au/1')
      return this.#refuse('another state')
    if (id === 'LMS.LaunchData')
      return method === 'GET'
        ? Response.json({ ...this.data, contextTemplate: this.#template() })
        : this.#refuse('launch data')
    if (this.isStateDown) return new Response('', { status: 503 })
    if (method === 'GET') return new Response(this.documents.get(id), { status: this.documents.has(id) ? 200 : 404 })
    this.documents.set(id, String(body))
    return new Response(null, { status: 204 })
  }

  #template(): object {
    return {
      contextActivities: { grouping: [{ id: 'urn:uuid:of-the-package' }] },
      extensions: { [SESSION]: `visit-${this.#visits}` },
    }
  }

  #take(statement: Statement): Response {
    const wrong = this.#wrongWith(statement)
    if (wrong !== '') return this.#refuse(`${verbOf(statement)}: ${wrong}`)
    this.statements.push(statement)
    if (this.isMute) throw new TypeError('Failed to fetch')
    return Response.json([statement.id])
  }

  #wrongWith(statement: Statement): string {
    const { id, actor, object, context, result = {}, timestamp } = statement
    const verb = verbOf(statement)
    const ofVisit = this.statements
      .filter((other) => other.context.extensions[SESSION] === `visit-${this.#visits}`)
      .map(verbOf)
    const categories = (context.contextActivities.category ?? []).map((one) =>
      one.id.replace(`${CMI5}/categories/`, ''),
    )
    const isDefined = verb !== 'progressed'
    if (
      !/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/.test(id) ||
      this.statements.some((other) => other.id === id)
    )
      return 'its id'
    if (
      JSON.stringify(actor) !== JSON.stringify(ACTOR) ||
      object.id !== 'https://lms.example/au/1' ||
      !timestamp.endsWith('Z')
    )
      return 'who, what or when'
    if (
      context.registration !== REGISTRATION ||
      context.extensions[SESSION] !== `visit-${this.#visits}` ||
      context.contextActivities.grouping?.[0]?.id !== 'urn:uuid:of-the-package'
    )
      return 'the context template'
    if (
      categories.includes('cmi5') !== isDefined ||
      categories.includes('moveon') !== (result.success !== undefined || result.completion !== undefined)
    )
      return 'its categories'
    if ((verb === 'initialized') !== (ofVisit.length === 0) || ofVisit.includes('terminated')) return 'its place'
    if (isDefined && ofVisit.includes(verb)) return 'said twice'
    if (
      ['passed', 'completed'].includes(verb) &&
      (this.data['launchMode'] !== 'Normal' || this.statements.map(verbOf).includes(verb))
    )
      return 'not now'
    if (['passed', 'completed', 'terminated'].includes(verb) && !/^PT\d+\.\d\dS$/.test(result.duration ?? ''))
      return 'no duration'
    if (
      verb === 'passed' &&
      (result.success !== true ||
        !(result.score!.scaled >= Number(this.data['masteryScore'])) ||
        context.extensions[`${CMI5}/extensions/masteryscore`] !== this.data['masteryScore'])
    )
      return 'no pass'
    return ''
  }

  #refuse(why: string): Response {
    this.refused.push(why)
    return new Response(why, { status: 403 })
  }
}
