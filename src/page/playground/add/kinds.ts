import {
  ChartLine,
  ChartNoAxesGantt,
  Database,
  Layers,
  Mailbox,
  Radio,
  Rows3,
  Server,
  SquareFunction,
  type LucideIcon,
} from 'lucide-react'
import type { AddKind } from '../../../contract/scaffold.ts'

interface KindText {
  label: string
  /** What follows "Add". */
  object: string
  Icon: LucideIcon
  about: string
  /** The label of the question which service to connect. */
  connect: string
  /** It needs no name, and takes any number of services. */
  observes?: true
}

const broker = (label: string, Icon: LucideIcon, about: string): KindText => ({
  label,
  object: label,
  Icon,
  about,
  connect: 'Producer',
})

export const KINDS: Record<AddKind, KindText> = {
  service: {
    label: 'Service',
    object: 'a service',
    Icon: Server,
    about: 'A FastAPI service in its own folder. Its caller sends it each new item over HTTP.',
    connect: 'Called by',
  },
  postgres: {
    label: 'PostgreSQL',
    object: 'PostgreSQL',
    Icon: Database,
    about: 'A database with one table. The service that uses it stores each new item there.',
    connect: 'Used by',
  },
  function: {
    label: 'Function',
    object: 'a function',
    Icon: SquareFunction,
    about: 'A function on AWS Lambda. Its caller invokes it for each new item.',
    connect: 'Called by',
  },
  kafka: broker('Kafka', Rows3, 'A broker with one topic, which receives an event for each new item.'),
  rabbitmq: broker('RabbitMQ', Mailbox, 'A broker with a work queue, which receives a message for each new item.'),
  redis: broker('Redis', Layers, 'Redis with a stream, which receives an entry for each new item.'),
  nats: broker('NATS', Radio, 'NATS with JetStream, which stores a message for each new item.'),
  prometheus: {
    label: 'Prometheus',
    object: 'Prometheus with Grafana',
    Icon: ChartLine,
    about: 'Your services count and time their requests. Prometheus collects these metrics for a Grafana dashboard.',
    connect: 'Services to measure',
    observes: true,
  },
  jaeger: {
    label: 'Jaeger',
    object: 'Jaeger',
    Icon: ChartNoAxesGantt,
    about: 'Your services record a span for each request and HTTP call, and export it with OpenTelemetry.',
    connect: 'Services to trace',
    observes: true,
  },
}
