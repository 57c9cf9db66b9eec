import { getFileText, type Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import { importedPackages } from './imported-packages.ts'

/** Programs for healthchecks that python:3.14-slim lacks, with their Debian packages. */
const HEALTH_PROGRAMS: Record<string, string> = {
  curl: 'curl',
  wget: 'wget',
  nc: 'netcat-openbsd',
  netcat: 'netcat-openbsd',
  ncat: 'ncat',
}
/** Programs whose package has another name. */
const PACKAGE_OF: Record<string, string> = { fastapi: 'fastapi-cli', faststream: 'faststream[cli]' }

/** Packages that need an extra, because the sandbox has a stand-in for it (greenlet, libpq) or has it anyway. */
const WITH_EXTRA: Record<string, string> = {
  sqlalchemy: 'sqlalchemy[asyncio]',
  psycopg: 'psycopg[binary]',
  faststream: 'faststream[cli]',
}

const placeIn =
  (context: string) =>
  (name: string): string =>
    context === '' ? name : `${context}/${name}`

/** Whether a service's own Dockerfile installs none of the programs that the healthchecks run. */
export function lacksProbe({ context, healthcheck }: LabService, files: Files): boolean {
  const own = getFileText(files, placeIn(context)('Dockerfile'))
  return (
    own !== undefined &&
    (healthcheck?.probe.kind === 'http' || healthcheck?.probe.kind === 'tcp') &&
    healthPrograms(files).length > 0 &&
    !Object.keys(HEALTH_PROGRAMS).some((program) => own.includes(program))
  )
}

/**
 * The files that a service without a Dockerfile needs to start: a Dockerfile, and the requirements.txt that it installs
 * if the folder has no list of packages.
 */
export function generateImageFiles(
  context: string,
  services: readonly LabService[],
  files: Files,
  pins: ReadonlyMap<string, string>,
): Record<string, string> {
  const at = placeIn(context)
  if (at('Dockerfile') in files) return {}
  const install = installOf((name) => getFileText(files, at(name)))
  const programs = [...new Set(services.flatMap(({ command }) => programOf(command)))].filter((name) =>
    pins.has(name.replace(/\[.*/, '')),
  )
  const debian = services.some(({ healthcheck }) => healthcheck !== null) ? healthPrograms(files) : []
  return {
    [at('Dockerfile')]: [
      'FROM python:3.14-slim',
      'ENV PYTHONUNBUFFERED=1',
      ...(debian.length > 0
        ? [
            `RUN apt-get update && apt-get install -y --no-install-recommends ${debian.join(' ')} && rm -rf /var/lib/apt/lists/*`,
          ]
        : []),
      'WORKDIR /app',
      'COPY . .',
      `RUN ${install ?? WITH_REQUIREMENTS}`,
      // A list may omit the server, because the sandbox always has it.
      ...(install !== null && programs.length > 0 ? [`RUN pip install --no-cache-dir ${programs.join(' ')}`] : []),
      '',
    ].join('\n'),
    ...(install === null && {
      [at('requirements.txt')]: requirementsOf(
        pins,
        importedPackages(context, services, files, [...pins.keys()]),
        usesFunctionsFramework(at(''), programs, files),
      ),
    }),
  }
}

const usesFunctionsFramework = (folder: string, programs: readonly string[], files: Files): boolean =>
  programs.includes('functions-framework') ||
  Object.keys(files).some(
    (name) => name.startsWith(folder) && getFileText(files, name)?.includes('functions_framework'),
  )

/** functions-framework requires an earlier cloudevents than the sandbox's, so pip refuses a list that pins both. */
function requirementsOf(
  pins: ReadonlyMap<string, string>,
  used: readonly string[] | null,
  withFunctionsFramework: boolean,
): string {
  const leftOut = withFunctionsFramework ? 'cloudevents' : 'functions-framework'
  const lines = [...pins]
    .filter(([name]) => name !== leftOut && (used === null || used.includes(name)))
    .map(([name, version]) => `${WITH_EXTRA[name] ?? name}==${version}\n`)
  const heading =
    used === null ? 'All that the sandbox has, in its versions' : 'What the code uses, in the versions of the sandbox'
  return `# ${heading}.\n${lines.join('')}`
}

const WITH_REQUIREMENTS = 'pip install --no-cache-dir -r requirements.txt'
const WITH_POETRY =
  'pip install --no-cache-dir poetry && poetry config virtualenvs.create false && poetry install --only main --no-root'
/** `pip install .` needs a package that can be built, and most services are not one. */
const WITH_PROJECT = `python -c "import tomllib; print(*tomllib.load(open('pyproject.toml', 'rb'))['project']['dependencies'], sep='\\n')" > /tmp/requirements.txt && pip install --no-cache-dir -r /tmp/requirements.txt`

/** The command that installs the packages that a folder lists; null if there is no list. */
function installOf(read: (name: string) => string | undefined): string | null {
  if (read('requirements.txt') !== undefined) return WITH_REQUIREMENTS
  const sections = (read('pyproject.toml') ?? '').split(/^(?=\[[\w.-]+\])/m)
  const has = (head: string, key: RegExp) => sections.some((section) => section.startsWith(head) && key.test(section))
  if (has('[project]', /^dependencies\s*=/m)) return WITH_PROJECT
  return has('[tool.poetry.dependencies]', /=/) ? WITH_POETRY : null
}

function programOf(command: readonly string[]): string[] {
  const name = command[0]?.startsWith('python') ? (command[1] === '-m' ? command[2] : undefined) : command[0]
  return name === undefined ? [] : [PACKAGE_OF[name] ?? name]
}

/** Searches the Compose files for the programs, because a lab keeps only what a healthcheck requests. */
function healthPrograms(files: Files): string[] {
  const compose = Object.keys(files)
    .filter((name) => /\.ya?ml$/.test(name))
    .map((name) => getFileText(files, name) ?? '')
    .join('\n')
  return [
    ...new Set(
      Object.entries(HEALTH_PROGRAMS).flatMap(([program, name]) =>
        new RegExp(`\\b${program}\\b`).test(compose) ? [name] : [],
      ),
    ),
  ]
}

/** Maps names to versions in a requirements file. */
export const parsePinnedVersions = (lock: string): Map<string, string> =>
  new Map([...lock.matchAll(/^([a-z0-9-]+)==(\S+)/gm)].map(([, name, version]) => [name!, version!]))
