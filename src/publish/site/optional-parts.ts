import { getServerSystem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { readLab } from '../../lab/read-lab.ts'
import { DATABASE_FILE, optionalPath, packFile, SERVICE_FILE } from '../../process/image.ts'

/** A part that a site has only if one of its lessons needs it. */
export interface OptionalPart {
  /** As it reads in "This site was built without ...". */
  name: string
  /** The beginnings of its files' paths, in the folder sandbox/ or editor/. */
  paths: readonly string[]
  /** Matches a lesson that needs it, in its files or in its text: the text may ask learners to add something. */
  mentioned: RegExp
  /** Left out of packages for learning platforms only, whose size is limited. */
  onlyFromPackages?: boolean
}

/**
 * The larger libraries that plain web services do not import, and those that only other libraries do. In a package, the
 * editor has their sources in a second archive.
 */
export const FURTHER_LIBRARIES = `
  aio_pika aiohttp aiokafka aiormq alembic asyncpg aws_lambda_powertools azure boto3 botocore cloudevents dns ecdsa
  faststream flask google grpc jose mako markdown_it msgspec nats numpy opentelemetry pamqp passlib psycopg psycopg2 psycopg_pool pyasn1
  pygments redis rich rich_toolkit rsa s3transfer sqlalchemy sqlmodel typer werkzeug
  attr attrs charset_normalizer click dateutil httpcore idna multidict packaging python_multipart urllib3 wrapt yarl
`
  .trim()
  .split(/\s+/)
export const FURTHER_SOURCES = 'further-sources.zip'

const POSTGRES: OptionalPart = {
  name: 'PostgreSQL',
  paths: [optionalPath('postgres/')],
  mentioned: /postgres|psycopg|asyncpg/i,
}

const PARTS: readonly OptionalPart[] = [
  POSTGRES,
  {
    name: 'the runtime for ONNX models',
    paths: [optionalPath('onnxruntime/')],
    mentioned: /onnx|\.ort\b|triton|mlserver|tensorflow/i,
  },
  {
    // Without it, the first program with a database imports these libraries itself, and gives the same log.
    name: 'the quick start of SQLAlchemy',
    paths: [optionalPath(DATABASE_FILE)],
    mentioned: /sqlalchemy|sqlmodel|postgres|psycopg|asyncpg/i,
  },
  {
    // The same holds for these.
    name: 'the quick start of prometheus_client and psycopg',
    paths: [optionalPath(SERVICE_FILE)],
    mentioned: /prometheus|postgres|psycopg/i,
  },
  {
    name: 'NumPy',
    paths: [optionalPath(packFile('numpy'))],
    mentioned: /numpy|onnx|pgvector/i,
    onlyFromPackages: true,
  },
  {
    name: 'msgspec',
    paths: [optionalPath(packFile('msgspec'))],
    mentioned: /msgspec|litestar/i,
    onlyFromPackages: true,
  },
  {
    name: 'the libraries for serverless functions (boto3 and others)',
    paths: ['cloud.zip'],
    mentioned:
      /boto3|botocore|\baws([-_:]| ?lambda)|azure|serverless|mangum|functions.framework|jmespath|s3transfer|simplejson|snapshot.restore/i,
    onlyFromPackages: true,
  },
  { name: 'gRPC', paths: ['grpc.zip'], mentioned: /grpc/i, onlyFromPackages: true },
  {
    name: 'code completion for databases, brokers and other larger libraries',
    paths: [FURTHER_SOURCES],
    mentioned: new RegExp(String.raw`(import|from) +(${FURTHER_LIBRARIES.join('|')})\b`),
    onlyFromPackages: true,
  },
]

/** Returns the parts that none of the lessons needs. */
export function unneededParts(lessons: readonly Lesson[], { isPackage }: { isPackage: boolean }): OptionalPart[] {
  const texts = lessons.map((lesson) => JSON.stringify(lesson).replaceAll(/\\[nrt]/g, ' '))
  const isNeeded = (part: OptionalPart): boolean =>
    texts.some((text) => part.mentioned.test(text)) || (part === POSTGRES && lessons.some(runsPostgres))
  return PARTS.filter((part) => (isPackage || !part.onlyFromPackages) && !isNeeded(part))
}

/** Some images of PostgreSQL do not have it in their name. */
const runsPostgres = ({ start, solution }: Lesson): boolean =>
  [start, overlay(start, solution)].some((files) =>
    readLab(files).lab?.services.some((service) => getServerSystem(service) === 'postgres'),
  )

/** Returns the one of these parts to which a file belongs. */
export const findOptionalPart = (file: string, parts: readonly OptionalPart[]): OptionalPart | undefined =>
  parts.find(({ paths }) => paths.some((path) => file.startsWith(path)))
