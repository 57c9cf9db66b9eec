import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Trigger } from '../../contract/incident.ts'
import { serviceOf } from '../../course/review/summarise-effects.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import type { LatentMistake } from '../defence/releases.ts'
import { readBlocks } from '../defence/survey.ts'
import { selectPython } from '../locate/python-program.ts'
import type { Played } from './shift.ts'

interface Dependency {
  from: string
  to: string
  kind: 'http' | 'broker' | 'database'
}

/** How many ranks an unlikely trigger loses. */
const LONG_SHOT = 5

/** [IN2] Knows from a calm shift who calls whom and who runs what, and so which trigger could expose a mistake. */
export class Triggers {
  readonly #dependencies: Dependency[]
  /** The blocks of code that each service has run. */
  readonly #blocks: [string, Set<string>][]
  readonly #crowds: Trigger[]
  readonly #authored: Trigger[]
  readonly #sources: Record<string, string>

  /** `calm`: a shift of files that report their coverage. */
  constructor({ log, scarce, faults }: Pick<Played, 'log' | 'scarce' | 'faults'>, files: Files) {
    this.#dependencies = listDependencies(log)
    const byService = Map.groupBy(log, ({ process }) => serviceOf(process))
    this.#blocks = [...byService].map(([service, events]) => [service, readBlocks(events)])
    this.#crowds = [...(scarce.length > 0 ? [{ kind: 'crowd' as const, routes: scarce }] : []), { kind: 'crowd' }]
    this.#sources = selectPython(files)
    this.#authored = Array.from({ length: faults }, (_, place) => ({ kind: 'authored', place }))
  }

  /** Returns triggers, with a `rank` from 0 for the likeliest. */
  aimAt(mistake: Pick<LatentMistake, 'kind' | 'triggers' | 'blocks' | 'file'>): { trigger: Trigger; rank: number }[] {
    const source = this.#sources[mistake.file]!
    const services = this.#findRunners(mistake)
    const isNamed = ({ to }: Dependency): number => Number(source.toLowerCase().includes(to.toLowerCase()))
    const used = this.#dependencies
      .filter(({ from }) => services.includes(from))
      .sort((a, b) => isNamed(b) - isNamed(a) || Number(b.kind === 'http') - Number(a.kind === 'http'))
    const at = (kind: Trigger['kind'], ...sorts: Dependency['kind'][]): Trigger[] =>
      used.flatMap(({ from, to, kind: sort }) => (sorts.includes(sort) ? { kind, from, to } : []))
    const choices = mistake.triggers.map((wanted): Trigger[] => {
      switch (wanted) {
        case 'slow':
          // Every timeout runs out if there is no response at all, and not only one that is too short.
          return at(mistake.kind === 'short-timeout' ? 'slow' : 'silent', 'http')
        case 'errors':
          return at(wanted, 'http')
        case 'outage':
        case 'lost-response':
          return at(wanted, 'http', 'broker')
        case 'crash':
          return [...at(wanted, 'http', 'broker').slice(0, 1), ...services.map((from) => ({ kind: wanted, from }))]
        case 'redelivery':
          return at(wanted, 'broker')
        case 'broker-outage':
          return [...at('outage', 'broker'), ...at('lost-response', 'broker')]
        case 'database-outage':
          return at('outage', 'database')
        case 'crowd':
          return this.#crowds
        case 'resend':
          return [{ kind: wanted }]
        case 'refusal':
          // A calm shift has refusals too, so such a mistake is not latent.
          return []
      }
    })
    const ranked = [...choices.flatMap((all) => all.slice(0, 1)), ...choices.flatMap((all) => all.slice(1))]
    const distinct = new Map([...ranked, ...this.#authored].map((trigger) => [canonicalJson(trigger), trigger]))
    // The lesson's faults are aimed at no mistake, and promises seldom ask much of a service without its database.
    const isLongShot = ({ kind, to }: Trigger): boolean =>
      kind === 'authored' || used.some((one) => one.kind === 'database' && one.to === to)
    return [...distinct.values()].map((trigger, i) => ({ trigger, rank: isLongShot(trigger) ? i + LONG_SHOT : i }))
  }

  /** A calm shift runs no error handler, and a file of declarations has no block at all. */
  #findRunners({ blocks, file }: Pick<LatentMistake, 'blocks' | 'file'>): string[] {
    const tests = [
      (block: string) => blocks.includes(block),
      (block: string) => block.startsWith(`${file}:`),
      () => true,
    ]
    const found = tests.map((test) => this.#blocks.filter(([, run]) => [...run].some(test)).map(([service]) => service))
    // Some hosts keep a program's output to themselves.
    return found.find((services) => services.length > 0) ?? [...new Set(this.#dependencies.map(({ from }) => from))]
  }
}

function listDependencies(log: readonly LabEvent[]): Dependency[] {
  const found = new Map<string, Dependency>()
  const note = (kind: Dependency['kind'], caller: string, callee: string): void => {
    const [from, to] = [serviceOf(caller), serviceOf(callee)]
    if (from !== '' && from !== 'client') found.set(`${from} ${to}`, { from, to, kind })
  }
  for (const event of log) {
    // No customer waits for spans.
    if (event.kind === 'http.request' && !event.aside?.spans) note('http', event.from, event.to)
    else if (event.kind === 'bus.produce') note('broker', event.from, event.process)
    else if (event.kind === 'bus.deliver') note('broker', event.to, event.process)
    else if (event.kind === 'db.statement') note('database', event.client, event.process)
  }
  return [...found.values()]
}
