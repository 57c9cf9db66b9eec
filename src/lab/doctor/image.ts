import { listMountRules } from '../../contract/container.ts'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Finding } from '../../contract/doctor.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import type { Build } from '../dockerfile/image.ts'
import type { Distribution } from '../packages/resolve.ts'
import { stripStringsAndComments } from '../python-source.ts'
import { packagesInImage } from './image-packages.ts'
import { listPackageModules, getTopLevelModule } from './module-names.ts'
import type { ServicePackages } from './packages.ts'
import { getProgramOption, listPythonPrograms, SERVERS } from './programs.ts'
import { mapCopiedPythonFiles, type Import, type StartImports } from './start-imports.ts'

/** What only the command line knows about a project. */
export interface DoctorContext {
  /** The sandbox's packages, with all their requirements. */
  sandbox: ReadonlyMap<string, Distribution>
  /** Whether the project's folder has a path, even if a lab leaves it out. */
  exists(path: string): boolean
}

interface Examined {
  service: LabService
  build: Build
  packages: ServicePackages
  imports: StartImports
}

const COMMANDS = [...SERVERS, 'flask', 'celery', 'alembic', 'faststream']
/** Packages that a library imports once one of these names is used. */
const NEEDED_FOR: readonly [module: RegExp, name: RegExp, needs: string][] = [
  [/^pydantic\b/, /^(EmailStr|NameEmail)$/, 'email-validator'],
  [/^fastapi\b/, /^(Form|File|UploadFile|OAuth2PasswordRequestForm)$/, 'python-multipart'],
  [/^(fastapi|starlette)\.templating$/, /^Jinja2Templates$/, 'jinja2'],
  [/^starlette\.middleware\.sessions$/, /^SessionMiddleware$/, 'itsdangerous'],
]
const ONLY_HERE = 'A lab provides it anyway, but in Docker the service cannot start.'

/** [P35] What a lab provides although the image that Docker builds would lack it. */
export function imageFindings(examined: Examined, files: Files, around: DoctorContext): Finding[] {
  const { image, dockerfile: file } = examined.build
  if (image === null) return []
  const { user, absent } = image
  return [
    ...absent
      .filter(
        ({ path }) => !around.exists(path) || Object.keys(files).some((name) => `${name}/`.startsWith(`${path}/`)),
      )
      .map(({ line, path }): Finding => ({
        kind: 'blocker',
        file,
        line,
        message: `Docker cannot build this image, because ${around.exists(path) ? `.dockerignore excludes ${path}` : `there is no ${path}`}. A lab continues without that file.`,
        wayOut: 'Add the file, or do not copy it.',
      })),
    ...missingPackages(examined, files, around),
    ...missingCode(examined, files),
    ...(user
      ? [
          {
            kind: 'difference',
            file,
            line: user.line,
            message: 'USER has no effect: in a lab, a service runs as root and can write anywhere.',
            wayOut: '',
          } as const,
        ]
      : []),
  ]
}

function missingPackages(examined: Examined, files: Files, { sandbox }: DoctorContext): Finding[] {
  const { service, build, packages, imports } = examined
  const installed = packagesInImage(service, build, packages, sandbox, files)
  if (installed === null) return []
  const image = build.image!
  const left = image.installs.findLast((install) => !image.installed.has(install))
  const modules = new Set([
    ...[...installed].flatMap(listPackageModules),
    ...(packages.modules ?? []).map(getTopLevelModule),
    // The project may extend its search path.
    ...Object.keys(files).flatMap((path) => path.match(/[^/]+(?=\/__init__\.py$)/) ?? []),
  ])
  const isMissing = (name: string): boolean =>
    !installed.has(name) && !listPackageModules(name).some((one) => modules.has(one))
  const last = listPythonPrograms(service).at(-1)
  const commands =
    last && COMMANDS.includes(last.name)
      ? [last.name, ...commandNeeds(last.name, getProgramOption(last, '-k', '--worker-class'), installed)]
      : []
  const uses = [
    ...commands
      .filter(isMissing)
      .map((name) => ({ name, file: build.dockerfile, line: image.line, use: 'The command needs' })),
    ...imports.foreign.flatMap((one) => {
      const name = [...sandbox.keys()].find((own) => listPackageModules(own).includes(getTopLevelModule(one.module)))
      const isOwn = Object.keys(files).some(
        (path) => `/${path}`.endsWith(`/${getTopLevelModule(one.module)}.py`) && path !== one.file,
      )
      return [...(name === undefined || isOwn ? [] : [name]), ...implied(one, getFileText(files, one.file) ?? '')]
        .filter(isMissing)
        .map((needed) => ({ name: needed, file: one.file, line: one.line, use: 'This line needs' }))
    }),
  ].filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i)
  const [first] = uses
  if (first === undefined) return []
  if (image.installed.size === 0)
    return [
      {
        kind: 'blocker',
        file: build.dockerfile,
        line: image.line,
        message: `The image has no packages, so ${first.name} is not installed. ${ONLY_HERE}`,
        wayOut: left
          ? `Line ${left.line} installs them in another stage. Copy them from there, or install them in this one.`
          : 'Install them: RUN pip install -r requirements.txt',
      },
    ]
  return uses.map(({ name, file, line, use }) => ({
    kind: 'blocker',
    file,
    line,
    message: `${use} ${name}, which the image does not install. ${ONLY_HERE}`,
    wayOut: `Add ${name} to the packages that ${build.dockerfile} installs${listedIn(name, service, files)}.`,
  }))
}

/** FastAPI's command is a package of its own, and so is gunicorn's worker for uvicorn. */
const commandNeeds = (name: string, worker = '', installed: ReadonlySet<string>): string[] =>
  name === 'fastapi' && !installed.has('fastapi-slim')
    ? ['fastapi-cli']
    : worker.startsWith('uvicorn.')
      ? ['uvicorn']
      : []

const implied = ({ module, names }: Import, source: string): string[] =>
  NEEDED_FOR.filter(
    ([from, pattern]) =>
      from.test(module) &&
      names.some(
        (name) => pattern.test(name) && stripStringsAndComments(source).split(new RegExp(`\\b${name}\\b`)).length > 2,
      ),
  ).map(([, , needs]) => needs)

/** The list of a service that names a package, although the image does not install it from there. */
function listedIn(name: string, { context }: LabService, files: Files): string {
  const list = Object.keys(files).find(
    (path) =>
      path.startsWith(context) &&
      /(requirements.*\.txt|pyproject\.toml|Pipfile)$/.test(path) &&
      decodeFile(files[path]!)
        .toLowerCase()
        .split(/[^\w.-]+/)
        .includes(name),
  )
  return list === undefined ? '' : `. ${list} lists it, but the image does not install that entry`
}

/** With a `command` in the Compose file, a lab gives a service its whole folder. */
function missingCode({ service, build, packages, imports }: Examined, files: Files): Finding[] {
  const { copies, missing, isOpaque, cwd, line, written } = build.image!
  if (isOpaque || missing.length > 0 || packages.declared.own.length > 0) return []
  const sent = Object.keys(files).filter((path) => !build.ignored.includes(path))
  const there = new Set([
    ...mapCopiedPythonFiles(copies, sent).values(),
    ...mapCopiedPythonFiles(listMountRules(service.volumes), Object.keys(files)).values(),
  ])
  const [, file] =
    [...imports.own].find(([path, one]) => !there.has(one) && !(path in written) && !one.endsWith('__init__.py')) ?? []
  if (file === undefined) return []
  return [
    {
      kind: 'blocker',
      file: build.dockerfile,
      line,
      message: `The service needs ${file}, which is not in the image, so with Docker it cannot start.`,
      wayOut: build.ignored.includes(file)
        ? 'Remove it from .dockerignore.'
        : `Copy it to ${cwd}, or mount its folder.`,
    },
  ]
}
