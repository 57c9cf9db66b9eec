import { ArrowRight, Plus } from 'lucide-react'
import { Fragment, useId, useRef } from 'react'
import type { AddKind, TemplateId } from '../../contract/scaffold.ts'
import { useAppStores } from '../shared/hooks.tsx'
import type { NewProject } from './stores/types.ts'
import { KINDS } from './add/kinds.ts'
import type { PlaygroundApp } from './stores/ports.ts'
import styles from './Templates.module.css'

/** A service in a card's diagram. `beside`: it does not follow from the one before it. */
type Part = [kind: AddKind, label: string, beside?: true]

interface Card {
  title: string
  summary: string
  parts: Part[]
}

const API: Part = ['service', 'api']
const WORKER: Part = ['service', 'worker']

const CARDS: Record<TemplateId, Card> = {
  rest: { title: 'REST API', summary: 'One FastAPI service. Add the rest as you go.', parts: [API] },
  pair: {
    title: 'Two services',
    summary: 'One service calls the other over HTTP, with a timeout.',
    parts: [API, ['service', 'inventory']],
  },
  postgres: {
    title: 'API with PostgreSQL',
    summary: 'A table, a connection pool and real transactions.',
    parts: [API, ['postgres', 'PostgreSQL']],
  },
  kafka: {
    title: 'Events with Kafka',
    summary: 'A producer, a topic and a consumer group.',
    parts: [API, ['kafka', 'Kafka'], WORKER],
  },
  rabbitmq: {
    title: 'Work queue with RabbitMQ',
    summary: 'Jobs wait until a worker acknowledges them.',
    parts: [API, ['rabbitmq', 'RabbitMQ'], WORKER],
  },
  'dual-write': {
    title: 'Database and events',
    summary: 'Write a row, then publish an event. Can you lose an event?',
    parts: [API, ['postgres', 'db'], ['kafka', 'Kafka', true], WORKER],
  },
  observed: {
    title: 'Observed system',
    summary: 'Two services with Prometheus, Grafana and Jaeger.',
    parts: [API, ['prometheus', 'metrics'], ['jaeger', 'traces', true]],
  },
  function: {
    title: 'Serverless function',
    summary: 'AWS Lambda, with cold starts and a bill.',
    parts: [API, ['function', 'Lambda']],
  },
  cluster: {
    title: 'Kubernetes cluster',
    summary: 'Three pods under load. Deploy without a failed request.',
    parts: [
      ['service', 'customers'],
      ['service', 'api \u00d7 3'],
    ],
  },
}

/** [PG7] One card for each template. A click passes its project to `create`. */
export function Templates({ create }: { create(make: () => Promise<NewProject>): Promise<void> }) {
  const { scaffold } = useAppStores<PlaygroundApp>()
  const isCreating = useRef(false)
  const start = async (id: TemplateId) => {
    // A double click creates one project.
    if (isCreating.current) return
    isCreating.current = true
    await create(async () => ({ name: CARDS[id].title, files: (await scaffold()).template(id) }))
    isCreating.current = false
  }
  return (
    <ul className={styles.cards}>
      {(Object.keys(CARDS) as TemplateId[]).map((id) => (
        <li key={id}>
          <TemplateCard {...CARDS[id]} onPress={() => void start(id)} />
        </li>
      ))}
    </ul>
  )
}

function TemplateCard({ title, summary, parts, onPress }: Card & { onPress(): void }) {
  const id = useId()
  return (
    <div className={styles.card}>
      <button type="button" className={styles.title} aria-describedby={id} onClick={onPress}>
        {title}
      </button>
      <p id={id} className={styles.summary}>
        {summary}
      </p>
      <div className={styles.diagram} aria-hidden>
        {parts.map(([kind, label, beside], i) => {
          const { Icon } = KINDS[kind]
          return (
            <Fragment key={label}>
              {i > 0 && (beside ? <Plus /> : <ArrowRight />)}
              <span className={styles.part} data-own={kind === 'service' || kind === 'function' || undefined}>
                <Icon />
                {label}
              </span>
            </Fragment>
          )
        })}
      </div>
    </div>
  )
}
