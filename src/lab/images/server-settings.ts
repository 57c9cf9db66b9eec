import { getServerSystem, type LabService } from '../../contract/lab.ts'
import type { ServerSystem } from '../../contract/servers.ts'
import { formatCodeList } from '../problems.ts'

/**
 * The variables and options of a simulated server. A test checks that the server's code names each one that counts as
 * read.
 */
interface Settings {
  /** The variables that the real image takes as settings. Others may belong to a shared env file. */
  variables?: RegExp
  /** Whether its command has options that the server does not check by itself. */
  hasOptions?: true
  read: string
  /** Settings that ask for what the lab's server does anyway, or that only tune a real machine. */
  moot?: RegExp
}

export const SERVER_SETTINGS: Readonly<Partial<Record<ServerSystem, Settings>>> = {
  kafka: {
    variables: /^KAFKA_/,
    read: `advertised.listeners auto.create.topics.enable broker.session.timeout.ms compression.type controller.listener.names
      controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms controller.quorum.voters
      default.replication.factor delete.topic.enable group.initial.rebalance.delay.ms group.max.session.timeout.ms
      group.min.session.timeout.ms listeners log.cleaner.backoff.ms log.cleaner.delete.retention.ms
      log.cleaner.min.cleanable.ratio log.cleaner.min.compaction.lag.ms log.cleanup.policy log.initial.task.delay.ms
      log.message.timestamp.after.max.ms log.message.timestamp.before.max.ms log.message.timestamp.type log.retention.bytes
      log.retention.check.interval.ms log.retention.hours log.retention.minutes log.retention.ms log.roll.hours log.roll.ms
      log.segment.bytes message.max.bytes min.insync.replicas node.id num.partitions offset.metadata.max.bytes
      offsets.topic.num.partitions offsets.topic.replication.factor replica.lag.time.max.ms
      transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms
      transaction.state.log.num.partitions transaction.state.log.replication.factor unclean.leader.election.enable`,
    moot: /^KAFKA_(PROCESS_ROLES|BROKER_ID|LISTENER_SECURITY_PROTOCOL_MAP|INTER_BROKER_LISTENER_NAME|ZOOKEEPER_\w+|LOG_DIRS?|\w*OPTS|(JMX|LOG4J|NUM_IO|NUM_NETWORK)_\w+)$/,
  },
  rabbitmq: {
    variables: /^RABBITMQ_(DEFAULT_|SERVER_|NODE|CONFIG_|ADVANCED_|ENABLED_)/,
    read: 'RABBITMQ_DEFAULT_USER RABBITMQ_DEFAULT_PASS RABBITMQ_DEFAULT_VHOST RABBITMQ_NODE_PORT RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS',
  },
  prometheus: {
    hasOptions: true,
    read: '--config.file --web.listen-address --web.external-url --web.enable-lifecycle --enable-feature --query.max-samples',
    moot: /^--(storage\.tsdb\.path|web\.console\.\w+)$/,
  },
  alertmanager: {
    hasOptions: true,
    read: '--config.file --web.listen-address --web.external-url',
    moot: /^--storage\.path$/,
  },
  'otel-collector': { hasOptions: true, read: '--config' },
  jaeger: {
    variables: /^(COLLECTOR|SPAN_STORAGE|QUERY|MEMORY|METRICS_STORAGE|SAMPLING|BADGER)_/,
    hasOptions: true,
    read: '',
    moot: /^(COLLECTOR_OTLP_ENABLED|--collector\.otlp\.enabled)$/,
  },
  grafana: {
    variables: /^GF_/,
    read: 'GF_SERVER_HTTP_PORT GF_PATHS_PROVISIONING',
    moot: /^GF_AUTH_ANONYMOUS_/,
  },
  k6: { variables: /^K6_/, hasOptions: true, read: '' },
  mailpit: {
    variables: /^M[PH]_/,
    hasOptions: true,
    read: 'MP_SMTP_AUTH_ACCEPT_ANY',
    moot: /^MP_SMTP_AUTH_ALLOW_INSECURE$/,
  },
  aws: { variables: /^((LOCALSTACK_)?PERSISTENCE|(SQS|SNS|DYNAMODB|LAMBDA|MOTO)_\w+)$/, read: '' },
  triton: {
    hasOptions: true,
    read: `--model-repository --model-store --model-control-mode --backend-config --http-port --allow-metrics --metrics-port
      --repository-poll-secs --load-model --strict-readiness --exit-on-error`,
  },
  mlserver: {
    variables: /^MLSERVER_/,
    read: `MLSERVER_MODELS_DIR MLSERVER_HTTP_PORT MLSERVER_METRICS_PORT MLSERVER_PARALLEL_WORKERS MLSERVER_METRICS_ENDPOINT
      MLSERVER_LOAD_MODELS_AT_STARTUP MLSERVER_SERVER_NAME MLSERVER_MODEL_IMPLEMENTATION MLSERVER_MODEL_NAME MLSERVER_MODEL_URI`,
  },
}

/** KAFKA_NUM_PARTITIONS sets the property num.partitions. */
const settingOf = (name: string): string =>
  name.startsWith('KAFKA_') ? name.slice('KAFKA_'.length).toLowerCase().replaceAll('_', '.') : name

/** One note for each simulated server with variables or options that the real one would read, and this one does not. */
export const serverSettingNotes = (services: readonly LabService[]): string[] =>
  services.flatMap((service) => {
    const system = getServerSystem(service)
    const settings = system && SERVER_SETTINGS[system]
    if (!settings) return []
    const options = settings.hasOptions ? service.command.flatMap((word) => /^--[\w.-]+/.exec(word) ?? []) : []
    const variables = Object.keys(service.environment).filter((name) => settings.variables?.test(name))
    const read = settings.read.split(/\s+/)
    const unread = [...new Set([...variables, ...options])].filter(
      (name) => !read.includes(settingOf(name)) && !settings.moot?.test(name),
    )
    return unread.length === 0
      ? []
      : [
          `${service.name}: ${formatCodeList(unread)} ${unread.length === 1 ? 'has' : 'have'} no effect in a lab. docs/projects/COMPOSE.md lists the settings that its servers read`,
        ]
  })
