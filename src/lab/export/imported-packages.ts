import { getFileText, type Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'

/** Packages whose module has another name. */
const MODULE_OF: Record<string, string> = {
  'argon2-cffi': 'argon2',
  attrs: 'attrs?',
  'azure-functions': 'azure',
  dnspython: 'dns',
  'googleapis-common-protos': 'google',
  grpcio: 'grpc',
  'markdown-it-py': 'markdown_it',
  'nats-py': 'nats',
  protobuf: 'google',
  'psycopg2-binary': 'psycopg2',
  pyjwt: 'jwt',
  'python-dateutil': 'dateutil',
  'python-dotenv': 'dotenv',
  'python-jose': 'jose',
  'python-multipart': '(?:python_)?multipart',
  pyyaml: 'yaml',
}

/** Packages that a library loads by itself, each with the signs of that in a service's code or settings. */
const NEEDED_FOR: Record<string, RegExp> = {
  'aio-pika': /faststream\.rabbit/,
  aiokafka: /faststream\.kafka/,
  aiosqlite: /\+aiosqlite:/,
  'argon2-cffi': /\b(?:pwdlib|passlib)\b/,
  asyncpg: /\+asyncpg\b/,
  'email-validator': /\b(?:EmailStr|NameEmail)\b/,
  httpx: /\btestclient\b|instrumentation\.httpx/,
  httpx2: /\btestclient\b/,
  itsdangerous: /\bSessionMiddleware\b/,
  jinja2: /\bJinja2Templates\b/,
  'nats-py': /faststream\.nats/,
  protobuf: /_pb2\b/,
  psycopg: /\bpostgresql(?:\+psycopg(?:_async)?\b|:\/\/[^]*\bcreate_engine\b)|\bpsycopg_pool\b/,
  'psycopg2-binary': /\bpostgresql(?:\+psycopg2\b|:\/\/[^]*\bcreate_engine\b)/,
  'python-dotenv': /--env-file\b/,
  'python-multipart': /\b(?:Form|File|form)\(|\b(?:UploadFile|OAuth2PasswordRequestForm)/,
  pyyaml: /--log-config\b/,
  redis: /faststream\.redis/,
  sqlalchemy: /\bsqlmodel\b/,
  tzdata: /\bzoneinfo\b/,
  uvicorn: /\buvicorn\b|\bfastapi (?:run|dev)\b|\bAsgiFastStream\b/,
  websockets: /\bWebSocket|\.websocket\b/,
}

const IMPORT = /^[ \t]*(?:from[ \t]+(\w+)|import[ \t]+([^#\n]+))/gm

/**
 * The packages among `names` that the services of a folder import, run as a program, or need for a feature that they
 * use. It errs towards too many. Null if the code chooses its imports while it runs.
 */
export function importedPackages(
  context: string,
  services: readonly LabService[],
  files: Files,
  names: readonly string[],
): string[] | null {
  const places = [
    context,
    ...services.flatMap(({ volumes = [] }) =>
      volumes.flatMap(({ name }) => (name.startsWith('./') ? name.slice(2) : [])),
    ),
  ]
  const textsOf = (kind: RegExp): string[] =>
    Object.keys(files)
      .filter((path) => kind.test(path) && places.some((place) => place === '' || `${path}/`.startsWith(`${place}/`)))
      .map((path) => getFileText(files, path) ?? '')
  const code = textsOf(/\.py$/).join('\n')
  if (/\b(?:import_module|__import__)\(/.test(code)) return null
  const modules = [...code.matchAll(IMPORT)].map(([, from, list]) => from ?? list).join(' ')
  const programs = [...services.map(({ command }) => command.join(' ')), ...textsOf(/\.sh$/)].join('\n')
  const settings = [
    ...services.flatMap(({ environment }) => Object.values(environment)),
    ...textsOf(/\.(?:ini|env|toml|ya?ml)$/),
  ]
  const all = [programs, ...settings, code].join('\n')
  const has = (text: string, word: string) => new RegExp(`(?<![\\w.-])${word}(?![\\w-])`).test(text)
  return names.filter((name) => {
    // The packages of OpenTelemetry share one module, and have to be of one release.
    const module = name.startsWith('opentelemetry-') ? 'opentelemetry' : (MODULE_OF[name] ?? name.replaceAll('-', '_'))
    return (
      has(modules, module) || has(programs, name === 'fastapi-cli' ? 'fastapi' : name) || NEEDED_FOR[name]?.test(all)
    )
  })
}
