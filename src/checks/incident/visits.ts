import type { LabEvent } from '../../contract/events.ts'
import type { Customer, Fate, Shift } from '../../contract/incident.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { SECOND } from '../../lib/time.ts'
import { pathOf } from '../grade/history.ts'
import { isOutcome, type Outcome } from '../grade/request-sender.ts'

/** One customer's request or message, and what became of it. */
export interface Visit extends Omit<Customer, 'isHurt'>, Fate {
  /** What the ID stands for, such as `order`. */
  noun: string
  /** Whether it asks for a change. */
  isWrite: boolean
  /** The fields of its JSON body. */
  sent: Record<string, unknown>
  outcome: Outcome | undefined
}

/** A list that the promises have read, such as a provider's charges. */
export interface Listing {
  name: string
  items: Record<string, unknown>[]
  response: Outcome
}

/** The status of a message, which a broker has accepted. */
const ACCEPTED = 202
/** Times and made-up values differ between any two runs, so only such values are compared. */
const WORDS = /^[a-z_ -]+$/i

export const isSuccess = ({ status }: Pick<Fate, 'status'>): boolean => status >= 200 && status < 300
export const singular = (name: string): string => name.replace(/ies$/, 'y').replace(/(?<!s)s$/, '')

/** [IN2] Reads a shift's log as customers, and as the latest of each list that the promises have read afterwards. */
export function readVisits({ log, times }: Pick<Shift, 'log' | 'times'>): { visits: Visit[]; listings: Listing[] } {
  const outcomes = new Map(log.filter(isOutcome).map((event) => [event.request, event]))
  const listings = new Map<string, Listing[]>()
  const counts = new Map<string, number>()
  const visits: Visit[] = []
  for (const event of log) {
    if (event.kind !== 'command' || event.t < times.opened) continue
    const { command } = event
    const outcome = command.type === 'http' ? outcomes.get(command.request.id) : undefined
    if (event.t < times.closed) {
      const visit = toVisit(event, outcome)
      if (!visit) continue
      counts.set(visit.key, (counts.get(visit.key) ?? 0) + 1)
      visits.push({ ...visit, key: `${visit.key} ${counts.get(visit.key)}` })
    } else if (command.type === 'http' && outcome?.kind === 'http.response' && isSuccess(outcome)) {
      const { url, headers } = command.request
      listings.set(`${url} ${headers.join()}`, readListings(url, outcome))
    }
  }
  const latest = [...listings.values()].flat()
  for (const visit of visits) {
    visit.records = findRecords(visit, latest)
    if (visit.isWrite && (visit.status === 0 || visit.status >= 500))
      visit.id ||= findUntoldId(visit, visits, latest, log)
  }
  return { visits, listings: latest }
}

/** Returns the IDs of these items that no customer has. */
export const listStrayIds = (items: Listing['items'], visits: readonly Visit[]): string[] =>
  items.flatMap(({ id }) => (typeof id === 'string' && !visits.some((visit) => visit.id === id) ? id : []))

/** A request that has failed may still have been stored: as an item like it, which first turns up while it is under way. */
function findUntoldId(
  visit: Visit,
  visits: readonly Visit[],
  listings: readonly Listing[],
  log: readonly LabEvent[],
): string {
  const fits = (item: Record<string, unknown>): boolean =>
    Object.entries(visit.sent).every(([name, value]) => !(name in item) || item[name] === value)
  const textOf = (event: LabEvent): string => ('body' in event ? event.body.text : 'text' in event ? event.text : '')
  const isMadeMeanwhile = (id: string): boolean => {
    const first = log.findIndex((event) => textOf(event).includes(id))
    return first > visit.seq && first < (visit.outcome?.seq ?? 0)
  }
  return listStrayIds(listings.flatMap(({ items }) => items).filter(fits), visits).find(isMadeMeanwhile) ?? ''
}

function toVisit({ t, seq, command }: Extract<LabEvent, { kind: 'command' }>, outcome?: Outcome): Visit | null {
  const common = { t, seq, outcome, records: [], sent: {} }
  if (command.type === 'publish') {
    const { channel, key } = command.message
    const request = `a message on ${channel}`
    return {
      ...common,
      key: request,
      request,
      id: key ?? '',
      noun: 'request',
      isWrite: true,
      status: ACCEPTED,
      seconds: 0,
      listed: 0,
    }
  }
  if (command.type !== 'http') return null
  const { method, url, body } = command.request
  const path = pathOf(url)
  const [collection = '', item = ''] = path.split('/').filter((part) => !/^(|api|v\d+)$/.test(part))
  const response = outcome?.kind === 'http.response' ? outcome : undefined
  const fields = parseJson(response?.body.text ?? '')
  const id = isRecord(fields) && ['string', 'number'].includes(typeof fields['id']) ? String(fields['id']) : item
  return {
    ...common,
    key: `${method} /${collection} ${body.slice(0, 80)}`,
    request: `${method} ${path}`,
    id,
    noun: singular(collection) || 'request',
    isWrite: method !== 'GET',
    sent: [parseJson(body)].find(isRecord) ?? {},
    status: response?.status ?? 0,
    listed: response ? readListings(url, response).flatMap(({ items }) => items).length : 0,
    seconds: Math.round((((outcome?.t ?? t) - t) / SECOND) * 10) / 10,
  }
}

export function readListings(url: string, response: Extract<Outcome, { kind: 'http.response' }>): Listing[] {
  const body = parseJson(response.body.text)
  const fields = isRecord(body) ? Object.entries(body) : [[pathOf(url).split('/').at(-1)!, body] as const]
  return fields.flatMap(([name, value]) =>
    Array.isArray(value) ? { name, items: value.filter(isRecord), response } : [],
  )
}

function findRecords(visit: Visit, listings: readonly Listing[]): Fate['records'] {
  if (!visit.isWrite || !isSuccess(visit) || visit.id === '') return []
  const wordsOf = (item: object): string =>
    JSON.stringify(item, (name, value: unknown) =>
      name === '' || (typeof value === 'string' && value !== visit.id && WORDS.test(value)) ? value : undefined,
    )
  return listings.flatMap(({ name, items }) =>
    items.filter((item) => isAbout(item, visit)).map((item): [string, string] => [name, wordsOf(item)]),
  )
}

export const isAbout = (item: Record<string, unknown>, { id }: Pick<Visit, 'id'>): boolean =>
  Object.values(item).includes(id) || String(item['id']) === id
