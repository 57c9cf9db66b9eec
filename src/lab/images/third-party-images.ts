import { splitWords } from '../../lib/shell-split.ts'
import { HAS_PGVECTOR } from '../../contract/database-events.ts'
import type { Variables } from '../compose/interpolate.ts'

/**
 * Images of other publishers for servers that a lab simulates. Their settings have other names, which are translated to
 * those of the image that the lab supports.
 */
export interface OtherPublisher {
  /** The image that the lab supports. */
  image: string
  translate(environment: Variables): { environment: Variables; arguments?: string[] }
  /** How the lab's server differs from this image. */
  note?(environment: Variables): string | null
  /** The port on which it listens, if not the supported image's. */
  port?(command: string): number
  /** Reports a setting that the image requires to start: a message and the way out. */
  missing?(environment: Variables): [message: string, help: string] | null
}

/**
 * As in Apache's image, `KAFKA_A_B` is a.b. But here a dash is `__` and an underscore `___`, which Apache's image has
 * the other way round. Without listeners, the image listens on the ports that it advertises. Source:
 * https://docs.confluent.io/platform/current/installation/docker/config-reference.html
 */
const confluentKafka: OtherPublisher = {
  image: 'apache/kafka',
  missing: (environment) =>
    environment['KAFKA_ADVERTISED_LISTENERS']
      ? null
      : [
          'this image does not start without KAFKA_ADVERTISED_LISTENERS',
          "Add it to `environment`: KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://SERVICE:9092, with this service's name.",
        ],
  translate(environment) {
    const named = Object.entries(environment)
      .filter(([name]) => !OF_THE_SCRIPTS.test(name))
      .map(([name, value]) => [name.replace(/_{2,3}/g, (run) => (run.length === 2 ? '___' : '__')), value] as const)
    return {
      environment: withNodeId({
        KAFKA_LISTENERS: everywhere(environment['KAFKA_ADVERTISED_LISTENERS'] ?? ''),
        ...Object.fromEntries(named),
      }),
    }
  },
}

/** Settings of the image's scripts, of Java and of logging, which are not settings of Kafka. */
const OF_THE_SCRIPTS =
  /^KAFKA_(HEAP_OPTS|OPTS|JMX_.*|LOG4J_.*|TOOLS_LOG4J_.*|JVM_PERFORMANCE_OPTS|GC_LOG_OPTS|VERSION|ADVERTISED_HOST_NAME|ADVERTISED_PORT)$/

/**
 * Only names with `KAFKA_CFG_` are settings of Kafka. Source:
 * https://github.com/bitnami/containers/tree/main/bitnami/kafka#configuration
 */
const bitnamiKafka: OtherPublisher = {
  image: 'apache/kafka',
  translate(environment) {
    const own = Object.entries(environment).flatMap(([name, value]) =>
      name.startsWith('KAFKA_CFG_') ? [[`KAFKA_${name.slice('KAFKA_CFG_'.length)}`, value]] : [],
    )
    const { KAFKA_BROKER_ID, KAFKA_NODE_ID } = environment
    return {
      environment: withNodeId({
        KAFKA_LISTENERS: 'PLAINTEXT://:9092',
        ...(KAFKA_BROKER_ID ? { KAFKA_BROKER_ID } : {}),
        ...(KAFKA_NODE_ID ? { KAFKA_NODE_ID } : {}),
        ...(Object.fromEntries(own) as Variables),
      }),
    }
  },
}

/** Source: https://github.com/bitnami/containers/tree/main/bitnami/redis#configuration */
const bitnamiRedis: OtherPublisher = {
  image: 'redis',
  missing: ({ REDIS_PASSWORD, ALLOW_EMPTY_PASSWORD }) =>
    REDIS_PASSWORD || /^(yes|true|1)$/i.test(ALLOW_EMPTY_PASSWORD ?? '')
      ? null
      : [
          'this image does not start without a password',
          'Add `REDIS_PASSWORD` to `environment`, or `ALLOW_EMPTY_PASSWORD: "yes"`.',
        ],
  translate: ({ REDIS_PASSWORD, REDIS_PORT_NUMBER }) => ({
    environment: {},
    arguments: [
      'redis-server',
      ...(REDIS_PORT_NUMBER ? ['--port', REDIS_PORT_NUMBER] : []),
      ...(REDIS_PASSWORD ? ['--requirepass', REDIS_PASSWORD] : []),
    ],
  }),
}

/** Source: https://github.com/bitnami/containers/tree/main/bitnami/rabbitmq#configuration */
const bitnamiRabbitmq: OtherPublisher = {
  image: 'rabbitmq',
  translate: ({ RABBITMQ_USERNAME, RABBITMQ_PASSWORD, RABBITMQ_VHOST }) => ({
    environment: {
      RABBITMQ_DEFAULT_USER: RABBITMQ_USERNAME ?? 'user',
      RABBITMQ_DEFAULT_PASS: RABBITMQ_PASSWORD ?? 'bitnami',
      ...(RABBITMQ_VHOST ? { RABBITMQ_DEFAULT_VHOST: RABBITMQ_VHOST } : {}),
    },
  }),
}

/** Source: https://github.com/bitnami/containers/tree/main/bitnami/postgresql#configuration */
const bitnamiPostgres: OtherPublisher = {
  image: 'postgres',
  missing: ({ POSTGRESQL_PASSWORD, POSTGRES_PASSWORD, POSTGRESQL_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD }) =>
    POSTGRESQL_PASSWORD ||
    POSTGRES_PASSWORD ||
    POSTGRESQL_PASSWORD_FILE ||
    /^(yes|true|1)$/i.test(ALLOW_EMPTY_PASSWORD ?? '')
      ? null
      : [
          'this image does not start without a password',
          'Add `POSTGRESQL_PASSWORD` to `environment`, or `ALLOW_EMPTY_PASSWORD: "yes"`.',
        ],
  translate(environment) {
    const { ALLOW_EMPTY_PASSWORD, POSTGRESQL_PORT_NUMBER: port } = environment
    const named = [
      ['POSTGRES_USER', 'USERNAME'],
      ['POSTGRES_PASSWORD', 'PASSWORD'],
      ['POSTGRES_PASSWORD_FILE', 'PASSWORD_FILE'],
      ['POSTGRES_DB', 'DATABASE'],
    ] as const
    const settings = named.flatMap(([name, theirs]) => {
      const value = environment[`POSTGRESQL_${theirs}`] ?? environment[name]
      return value ? [[name, value]] : []
    })
    return {
      environment: {
        POSTGRES_DB: 'postgres',
        PGDATA: '/bitnami/postgresql/data',
        ...(Object.fromEntries(settings) as Variables),
        ...(/^(yes|true|1)$/i.test(ALLOW_EMPTY_PASSWORD ?? '') ? { POSTGRES_HOST_AUTH_METHOD: 'trust' } : {}),
        ...(port ? { PGPORT: port } : {}),
      },
    }
  },
}

/** Source: https://github.com/wurstmeister/kafka-docker */
const wurstmeisterKafka: OtherPublisher = {
  image: 'apache/kafka',
  missing: ({ KAFKA_ADVERTISED_HOST_NAME, KAFKA_HOST_NAME, KAFKA_LISTENERS }) =>
    KAFKA_ADVERTISED_HOST_NAME || KAFKA_HOST_NAME || KAFKA_LISTENERS
      ? null
      : [
          'this image does not start without KAFKA_LISTENERS or KAFKA_ADVERTISED_HOST_NAME',
          "Add KAFKA_ADVERTISED_HOST_NAME to `environment`, with this service's name.",
        ],
  note: ({ KAFKA_CREATE_TOPICS }) =>
    KAFKA_CREATE_TOPICS
      ? 'KAFKA_CREATE_TOPICS has no effect in a lab. A topic is created when it is first used, with KAFKA_NUM_PARTITIONS partitions'
      : null,
  translate({ KAFKA_CREATE_TOPICS: _topics, KAFKA_PORT = '9092', KAFKA_HOST_NAME, ...environment }) {
    const { KAFKA_ADVERTISED_HOST_NAME: host = KAFKA_HOST_NAME, KAFKA_ADVERTISED_PORT = KAFKA_PORT } = environment
    const listeners = {
      KAFKA_LISTENERS: `PLAINTEXT://:${KAFKA_PORT}`,
      KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://${host}:${KAFKA_ADVERTISED_PORT}`,
    }
    const settings = Object.entries(environment).filter(([name]) => !OF_THE_SCRIPTS.test(name))
    return {
      environment: withNodeId({
        ...(environment['KAFKA_LISTENERS'] ? {} : listeners),
        ...Object.fromEntries(settings),
      }),
    }
  },
}

/** Source: https://hub.docker.com/r/redis/redis-stack */
const redisStack: OtherPublisher = {
  image: 'redis',
  note: () =>
    'Redis Stack runs as plain Redis in a lab: the commands of its modules, such as JSON.SET and FT.SEARCH, are unknown',
  translate: ({ REDIS_ARGS = '' }) => ({
    environment: {},
    arguments: ['redis-server', ...splitWords(REDIS_ARGS).words],
  }),
}

/** Source: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/DynamoDBLocal.UsageNotes.html */
const dynamoDbLocal: OtherPublisher = {
  image: 'localstack/localstack',
  note: () => "the lab's own DynamoDB runs instead, as with -sharedDb -inMemory: it has no tables after a restart",
  port: (command) => Number(/-port\W+(\d+)/.exec(command)?.[1] ?? 8000),
  translate: () => ({ environment: {} }),
}

/** PostgreSQL's own image with one more extension. */
const pgvector: OtherPublisher = {
  image: 'postgres',
  translate: (environment) => ({ environment: { ...environment, [HAS_PGVECTOR]: '1' } }),
}

const PUBLISHERS: Record<string, OtherPublisher> = {
  'confluentinc/cp-kafka': confluentKafka,
  'confluentinc/cp-server': confluentKafka,
  'wurstmeister/kafka': wurstmeisterKafka,
  'redis/redis-stack': redisStack,
  'redis/redis-stack-server': redisStack,
  'amazon/dynamodb-local': dynamoDbLocal,
  'bitnami/kafka': bitnamiKafka,
  'bitnamilegacy/kafka': bitnamiKafka,
  'bitnami/redis': bitnamiRedis,
  'bitnamilegacy/redis': bitnamiRedis,
  'bitnami/postgresql': bitnamiPostgres,
  'bitnamilegacy/postgresql': bitnamiPostgres,
  'pgvector/pgvector': pgvector,
  'ankane/pgvector': pgvector,
  'bitnami/rabbitmq': bitnamiRabbitmq,
  'bitnamilegacy/rabbitmq': bitnamiRabbitmq,
}

export const otherPublisher = (image: string): OtherPublisher | undefined =>
  Object.hasOwn(PUBLISHERS, image) ? PUBLISHERS[image] : undefined

/** A broker that registers with ZooKeeper has a `broker.id`. Without one, it gets the first id that Kafka assigns. */
function withNodeId(environment: Variables): Variables {
  if (environment['KAFKA_NODE_ID'] !== undefined) return environment
  const id =
    environment['KAFKA_BROKER_ID'] ?? (environment['KAFKA_ZOOKEEPER_CONNECT'] === undefined ? undefined : '1001')
  return id === undefined ? environment : { ...environment, KAFKA_NODE_ID: id }
}

/** Listeners on all addresses of the container, with the ports of the advertised ones. */
const everywhere = (advertised: string): string =>
  advertised
    .split(',')
    .map((listener) => listener.trim().replace(/:\/\/.*:/, '://0.0.0.0:'))
    .join(',')
