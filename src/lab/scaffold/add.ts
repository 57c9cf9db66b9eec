import { computeFileEdits, type Files } from '../../contract/files.ts'
import type { AddChoice, AddKind, AddOffer, AddPlan, AddRefusal } from '../../contract/scaffold.ts'
import type { Recipe } from './connect.ts'
import { Draft, Refused } from './draft.ts'
import { locateProgram, runsOwnCode } from './program.ts'
import { addBroker } from './recipes/broker.ts'
import { KAFKA, NATS, RABBITMQ, REDIS } from './recipes/brokers.ts'
import { addFunction } from './recipes/function.ts'
import { addJaeger } from './recipes/jaeger.ts'
import { addPostgres } from './recipes/postgres.ts'
import { addPrometheus } from './recipes/prometheus.ts'
import { addApi } from './recipes/service.ts'

/** `name`: the default name of the new service. A broker comes with a consumer; an observer connects every service. */
const KINDS: Record<AddKind, { recipe: Recipe; name: string; role?: 'broker' | 'observer' }> = {
  service: { recipe: addApi, name: 'inventory' },
  postgres: { recipe: addPostgres, name: 'db' },
  kafka: { recipe: addBroker(KAFKA), name: 'kafka', role: 'broker' },
  rabbitmq: { recipe: addBroker(RABBITMQ), name: 'rabbitmq', role: 'broker' },
  redis: { recipe: addBroker(REDIS), name: 'redis', role: 'broker' },
  nats: { recipe: addBroker(NATS), name: 'nats', role: 'broker' },
  prometheus: { recipe: addPrometheus, name: 'prometheus', role: 'observer' },
  jaeger: { recipe: addJaeger, name: 'jaeger', role: 'observer' },
  function: { recipe: addFunction, name: 'labeller' },
}

function unlessRefused<T>(work: () => T): T | AddRefusal {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refused) return error.refusal
    throw error
  }
}

/** [PG8] The default answers for an addition. */
export const offer = (files: Readonly<Files>, kind: AddKind): AddOffer | AddRefusal =>
  unlessRefused(() => {
    const draft = new Draft(files)
    const { name, role } = KINDS[kind]
    const services = draft.services.filter(runsOwnCode).map((service) => service.name)
    // A job that others wait for, such as a migration, is no service to connect.
    const jobs = draft.services
      .flatMap(({ dependsOn }) => dependsOn)
      .flatMap(({ service, condition }) => (condition === 'service_completed_successfully' ? [service] : []))
    const lasting = services.filter((service) => !jobs.includes(service))
    const understood = lasting.filter((service) => locateProgram(draft, service).isFastApi)
    const best = understood.length > 0 ? understood : lasting
    const defaults = {
      kind,
      name: draft.freeServiceName(kind === 'service' && services.length === 0 ? 'api' : name),
      connect: role === 'observer' ? best : best.slice(0, 1),
      consumer: role === 'broker' ? draft.freeServiceName('worker') : null,
    }
    return { defaults, services }
  })

/** [PG8, PG9] The edits of an addition. The project that results has been read as a lab without a problem. */
export const plan = (files: Readonly<Files>, choice: AddChoice): AddPlan | AddRefusal =>
  unlessRefused(() => {
    const draft = new Draft(files)
    checkNames(draft, choice)
    const { show, next } = KINDS[choice.kind].recipe(draft, choice)
    draft.reread()
    const edits = Object.fromEntries(
      Object.keys(computeFileEdits(files, draft.files)).map((path) => [path, draft.text(path)]),
    )
    return { edits, show, next, notes: draft.notes }
  })

function checkNames(draft: Draft, { name, consumer }: AddChoice): void {
  const problem = draft.nameProblem(name)
  if (problem !== '') throw new Refused({ problem, field: 'name' })
  if (consumer === null) return
  const other = consumer === name ? 'The consumer needs a different name.' : draft.nameProblem(consumer)
  if (other !== '') throw new Refused({ problem: other, field: 'consumer' })
}
