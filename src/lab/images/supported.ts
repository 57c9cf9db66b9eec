import { isAzureImage } from '../functions/azure-image.ts'
import { isLambdaImage } from '../functions/lambda-image.ts'
import { otherPublisher, type OtherPublisher } from './third-party-images.ts'
import { SERVER_IMAGE_NAMES, serverImageNamed, type ServerImage } from './server-images.ts'

/** The images that a lab can replace, and suggestions for all others. */
export const SANDBOX_PYTHON = '3.14'

/** Images with a simulated server under another name. */
const SAME_SERVER: Record<string, string> = {
  'redpandadata/redpanda': 'apache/kafka',
  'vectorized/redpanda': 'apache/kafka',
  'bitnami/prometheus': 'prom/prometheus',
  'softwaremill/elasticmq': 'localstack/localstack',
  'softwaremill/elasticmq-native': 'localstack/localstack',
  'bitnami/nats': 'nats',
}

const SQL =
  'If nothing needs it, remove this service, and its name from `depends_on`. Otherwise use PostgreSQL instead: `image: postgres:17`, with `POSTGRES_PASSWORD` and the driver psycopg. For a single service, SQLite may be enough: `DATABASE_URL: sqlite:////data/app.db`, with a volume at `/data`.'
const EXTENSION = 'A lab has PostgreSQL without it. If your project can do without it too, write image: postgres:17'
const DOCUMENTS = `Keep documents in Redis, as JSON texts by their key:

    redis:
      image: redis:8

  Then remove this service, and use redis://redis:6379 in the services that asked it.`
const OBJECTS = 'A lab has no S3. Keep the files on a volume, and remove this service, or test this part with Docker.'
const POOLER =
  'Let the services connect to the database directly, by its name and port 5432. Then remove this service, and its name from `depends_on`.'
const PROXY = `Give the service that it stands before a port of the host:

    ports: ["80:8000"]

  Then remove this service: others reach each service by its name. Or use nginx instead (docs/projects/NGINX.md).`
const FRONT =
  'A lab runs Python services. Remove this service, or give it a profile: profiles: [front]. You can call the others from the page, or with `faultline host` and curl.'
const WATCHES =
  'Remove this service, or give it a profile: profiles: [monitoring]. A lab shows logs, requests and timings by itself.'

const MODELS =
  'Export the model as ONNX, and serve it with nvcr.io/nvidia/tritonserver, seldonio/mlserver or tensorflow/serving (docs/projects/MODELS.md).'

const PAGES =
  /^(adminer|pgadmin4?|phpmyadmin|mongo-express|redis-commander|redisinsight|kafka-ui|kafdrop|akhq|kafka-manager|portainer.*|watchtower|dozzle|pgweb|kouncil|kowl|cp-enterprise-control-center|dynamodb-admin|swagger-ui|rq-dashboard|autoheal)$/
const lastPart = (name: string): string => name.slice(name.lastIndexOf('/') + 1)

/** Unsupported images by the last part of their names: what each is, and what to write instead. */
const INSTEAD: [RegExp, string, string][] = [
  [/^(postgis|timescaledb.*)$/, 'PostgreSQL with an extension', EXTENSION],
  [/^(mysql|mysql-server|mariadb|percona|mssql|server|cockroach|oracle.*|clickhouse.*)$/, 'a database', SQL],
  [
    /^(mongo|mongodb|mongodb-community-server|couchdb|cassandra|scylla|elasticsearch|opensearch|meilisearch|typesense|qdrant|weaviate)$/,
    'a database',
    DOCUMENTS,
  ],
  [/^(minio|mc|s3mock|s3rver|fake-gcs-server|seaweedfs|garage)$/, 'for object storage', OBJECTS],
  [/^(pgbouncer|pgpool|pgcat|odyssey)$/, 'a connection pooler', POOLER],
  [/^(memcached|keydb|dragonfly)$/, 'a cache', DOCUMENTS],
  [
    /^(nginx.*|httpd|traefik|caddy|haproxy|envoy|kong|apisix|krakend|openresty|certbot|ngrok|cloudflared)$/,
    'a proxy',
    PROXY,
  ],
  [
    /^(node|bun|deno|golang|go|openjdk|eclipse-temurin|maven|gradle|rust|php|ruby|dotnet|sdk|aspnet|elixir|playwright|cypress.*)$/,
    'an image without Python',
    FRONT,
  ],
  [
    /^(prometheus|grafana|loki|tempo|promtail|jaeger|all-in-one|zipkin|opentelemetry-collector.*|otel.*|cadvisor|[a-z]+[-_]exporter|alloy|fluentd|fluent-bit|pyroscope|kibana|logstash|filebeat|flower|sentry)$/,
    'a tool that watches services',
    WATCHES,
  ],
  [
    /^(sklearnserver|xgbserver|lgbserver|pmmlserver|paddleserver|torchserve|torchserve-kfs|model_server)$/,
    'a model server',
    MODELS,
  ],
  [PAGES, 'a tool with a page of its own', WATCHES],
]

/**
 * What a service of this image is for, if the others respond the same without it: `tool`, people look at others through
 * it; `front`, it stands between people and the others, such as a proxy or a front end. undefined: anything else.
 */
export function classifyOmittedImage(image: string): 'tool' | 'front' | undefined {
  const name = nameOf(splitTag(image)[0])
  // It runs only if the project gives it something to do.
  if (serverImageNamed(name)?.system === 'nginx') return 'front'
  if (serverImageNamed(name) || otherPublisher(name)) return undefined
  const help = INSTEAD.find(([pattern]) => pattern.test(lastPart(name)))?.[2]
  return help === WATCHES ? 'tool' : help === PROXY || help === FRONT ? 'front' : undefined
}

export const SUPPORTED_IMAGES = ['python:3', 'python:3.14', 'python:3.14-slim', 'python:3.14-alpine']

/** Those of AWS and Microsoft for functions in Python. */
const FUNCTION_IMAGES = ['public.ecr.aws/lambda/python', 'mcr.microsoft.com/azure-functions/python']

/**
 * The Python version of an image if it is older than the sandbox's, for any publisher: python:3.9-slim,
 * uv:python3.12-alpine.
 */
export function olderPython(image: string): { older?: [string] } {
  const minor = /python:?3\.(\d+)/.exec(image)?.[1]
  return minor !== undefined && Number(minor) < Number(SANDBOX_PYTHON.split('.')[1])
    ? { older: [`python3.${minor}`] }
    : {}
}

/**
 * Whether this is an image of PostgreSQL from before February 2020, which lets everybody in if it gets no password.
 * Source: its tags on Docker Hub.
 */
export function needsNoPassword(image: string): boolean {
  const [, major = '', minor = ''] = /^(9\.\d|1\d)\.(\d+)/.exec(splitTag(image)[1] ?? '') ?? []
  return minor !== '' && Number(minor) <= (LAST_OPEN[major] ?? -1)
}
const LAST_OPEN: Readonly<Record<string, number>> = { '9.4': 25, '9.5': 20, '9.6': 16, 10: 11, 11: 6, 12: 1 }

/** `isOther`: this is certainly not an image of Python. */
interface ImageProblem {
  message: string
  help: string
  isOther?: true
}

const PYTHON_IMAGES = /^(python|bitnami(legacy)?\/python|astral(-sh)?\/uv)$/

/** The image of AWS's command, whose entry point is `aws`. */
export const isAwsCliImage = (image: string): boolean => /^(amazon|aws-cli)\/aws-cli$/.test(nameOf(splitTag(image)[0]))

/** null if the image can run; otherwise what is wrong, and the way out. */
export function imageProblem(image: string): ImageProblem | null {
  const [path = '', tag = 'latest'] = splitTag(image)
  const name = nameOf(path)
  if (name === 'python' && tag.startsWith('2'))
    return {
      message: `${image} has another version of Python than the sandbox (${SANDBOX_PYTHON})`,
      help: `Write python:${SANDBOX_PYTHON}-slim.`,
    }
  if (PYTHON_IMAGES.test(name) || isAwsCliImage(image)) return null
  if (serverImageNamed(name) || otherPublisher(name) || isLambdaImage(image) || isAzureImage(image)) return null
  const same = SAME_SERVER[name]
  if (same)
    return {
      message: `${image} has other settings than the image that a lab simulates`,
      help: `Write image: ${same}, and its own settings (docs/projects/SERVERS.md).`,
      isOther: true,
    }
  const other = INSTEAD.find(([pattern]) => pattern.test(lastPart(name)))
  if (other) return { message: `${image} is ${other[1]}, which a lab cannot run`, help: other[2], isOther: true }
  return {
    message: `${image} is not an image that a lab can run`,
    help: `A lab pulls no images. If this one is made from your own Python code, write \`build: ./folder\` instead. Supported images: ${[...SUPPORTED_IMAGES, ...FUNCTION_IMAGES, ...SERVER_IMAGE_NAMES].join(', ')} and their variants.`,
  }
}

/** The simulated server for an image, if there is one. */
export function serverImage(image: string): (ServerImage & { publisher?: OtherPublisher }) | undefined {
  const name = nameOf(splitTag(image)[0])
  const publisher = otherPublisher(name)
  const known = serverImageNamed(publisher?.image ?? name)
  return known && { ...known, ...(publisher ? { publisher } : {}) }
}

/** Publishers that have another name in other registries. */
const RENAMED: readonly [RegExp, string][] = [
  [/^prometheus\//, 'prom/'],
  [/^open-telemetry\/opentelemetry-collector-releases\//, 'otel/'],
  [/^getmoto\/motoserver$/, 'motoserver/moto'],
  [/^aws-dynamodb-local\/aws-/, 'amazon/'],
  [/^valkey-io\//, 'valkey/'],
  [/^(.*\/)?(library|amd64|arm64v8)\//, ''],
]

/** The name of an image on Docker Hub, for any registry or mirror. */
function nameOf(path: string): string {
  if (serverImageNamed(path)) return path
  const name = path.replace(/^([^/]*[.:][^/]*|localhost)\//, '')
  return RENAMED.reduce((renamed, [theirs, ours]) => renamed.replace(theirs, ours), name)
}

function splitTag(image: string): [string, string?] {
  const plain = image.replace(/@sha256:[0-9a-f]+$/, '')
  const colon = plain.lastIndexOf(':')
  return colon > plain.lastIndexOf('/') ? [plain.slice(0, colon), plain.slice(colon + 1)] : [plain]
}
