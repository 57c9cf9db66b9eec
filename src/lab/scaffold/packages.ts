import { satisfies } from '@renovatebot/pep440'
import { getFileText } from '../../contract/files.ts'
import { TOOLS } from '../packages/alternatives.ts'
import { readRequirement } from '../packages/requirement.ts'
import { readServiceRequirements } from '../packages/service-requirements.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import type { Draft } from './draft.ts'
import { addToDockerfile, addToRequirements, addToToml } from './edit/requirements.ts'
import type { Program } from './program.ts'

/** What starter code needs, in versions that the sandbox has. */
export const PACKAGES = {
  fastapi: 'fastapi==0.168.*',
  uvicorn: 'uvicorn>=0.40',
  httpx2: 'httpx2==2.*',
  psycopg: 'psycopg[binary]==3.3.*',
  psycopgPool: 'psycopg-pool==3.3.*',
  aiokafka: 'aiokafka==0.14.*',
  aioPika: 'aio-pika==10.2.*',
  redis: 'redis==8.2.*',
  nats: 'nats-py==2.17.*',
  prometheus: 'prometheus-client==0.27.*',
  otelSdk: 'opentelemetry-sdk==1.45.*',
  otelExporter: 'opentelemetry-exporter-otlp-proto-http==1.45.*',
  otelHttpx: 'opentelemetry-instrumentation-httpx==0.66b2',
} as const

const FASTAPI_VERSION = '0.168.0'
const LOCKS = ['uv.lock', 'poetry.lock', 'pdm.lock', 'Pipfile.lock']

/** Adds the packages that a service lacks to the file in which it lists its others. */
export function requirePackages(draft: Draft, { service, folder }: Program, wanted: readonly string[]): void {
  const asked = readServiceRequirements(service, draft.files).asked.filter(({ name }) => !TOOLS.has(name))
  const fastapi = asked.find(({ name }) => name === 'fastapi')
  if (fastapi?.specifier && !satisfies(FASTAPI_VERSION, fastapi.specifier) && !fastapi.specifier.includes('0.168'))
    draft.note(
      `${fastapi.place.file} requires \`fastapi${fastapi.specifier}\`. The new code is written for the lab's ` +
        `version: change that line to \`${PACKAGES.fastapi}\` before you run the project in Docker.`,
    )
  const missing = wanted.filter((one) => !asked.some(({ name }) => name === readRequirement(one)!.name))
  if (missing.length === 0) return
  const usual = ['requirements.txt', 'pyproject.toml'].map((name) => resolvePath(service.context || folder, name)!)
  const { file, line } = (fastapi ?? asked[0])?.place ?? { file: usual.find((path) => draft.has(path)), line: 1 }
  const text = file === undefined ? null : (getFileText(draft.files, file) ?? null)
  const changed = missing.reduce((sofar, one) => (sofar === null ? null : addToList(file!, line, sofar, one)), text)
  if (file === undefined || changed === null) {
    const where = file === undefined ? `the image of \`${service.name}\`` : file
    return draft.note(`The lab already has these packages. For Docker, add them to ${where}:`, missing.join('\n'))
  }
  draft.files[file] = changed
  const lock = LOCKS.map((name) => resolvePath(getParentFolder(file), name)!).find((path) => draft.has(path))
  if (lock !== undefined) draft.note(`${file} has new packages. Update ${lock} before you run the project in Docker.`)
}

export function addToList(file: string, line: number, text: string, requirement: string): string | null {
  if (/(\.toml|Pipfile)$/.test(file)) return addToToml(text, requirement)
  if (/\.(txt|in)$/.test(file)) return addToRequirements(text, requirement)
  return /dockerfile/i.test(file) ? addToDockerfile(text, line, requirement) : null
}
