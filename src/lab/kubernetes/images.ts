import { parseQuantity, type Container } from '../../contract/kubernetes.ts'
import type { LabService } from '../../contract/lab.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readService } from '../compose/service.ts'
import { isJob } from '../images/jobs.ts'
import { imageProblem, SANDBOX_PYTHON, serverImage } from '../images/supported.ts'
import { formatCodeList, findClosestName, createProblems, type Problems, type Source } from '../problems.ts'
import type { Tree } from '../yaml/tree.ts'
import { findBuildContext, findFolderDockerfile, imageFolders, lastPart, nameAndTag } from './image-folders.ts'

/** Images that projects use for their shell, mostly in init containers. */
const SHELLS = /^(busybox|alpine|curl|bash|debian|ubuntu)$/

/** Whether a container needs no more than a shell. That includes a server's image that runs a job. */
function isShell({ image, command = [], args = [], ports = [] }: Container): boolean {
  if (!serverImage(image)) return SHELLS.test(nameAndTag(image).name)
  const start = { entrypoint: command.length > 0 ? command : null, command: args, hasPorts: ports.length > 0 }
  return isJob(image, start, { files: {}, copies: [], folders: [], environment: {}, cwd: '/', image: 'debian' })
}

/** Why a container's image cannot be pulled, or has nothing to run; null if all is well. */
export function pullProblem(
  files: LabFiles,
  images: readonly LabService[],
  container: Container,
): { message: string; help: string } | null {
  const { image } = container
  if (findBuildContext(files, images, image) !== undefined || isShell(container)) return null
  const problem = imageProblem(image)
  if (problem === null) return null
  if (problem.isOther) return { message: problem.message, help: withoutCompose(problem.help) }
  const { name } = nameAndTag(image)
  const built = imageFolders(files).filter(
    (folder) => folder !== '' && findFolderDockerfile(files, folder) !== undefined,
  )
  const near = findClosestName(name, built.map(lastPart))
  const known = built.length > 0 ? ` The folders with a Dockerfile: ${formatCodeList(built)}.` : ''
  return {
    message: `there is no folder ${name}/ to build the image ${image} from`,
    help: near
      ? `Did you mean \`${near}\`?`
      : `A lab pulls no images: it builds each from the folder of its name, or has it as a server, such as postgres or redis.${known}`,
  }
}

/** The advice about images is written for Compose files. */
function withoutCompose(help: string): string {
  if (help.includes('PostgreSQL instead'))
    return 'Use PostgreSQL instead: `image: postgres:17`, with `POSTGRES_PASSWORD` and the driver psycopg.'
  return /depends_on|profile|\n/.test(help)
    ? 'Remove it, or use one of the servers that a lab has (docs/projects/SERVERS.md).'
    : help
}

interface At {
  line: number
  from: Source
}

function treeOf(value: unknown, at: At): Tree {
  if (Array.isArray(value)) return { kind: 'list', ...at, items: value.map((item) => treeOf(item, at)) }
  if (typeof value !== 'object' || value === null) return { kind: 'scalar', ...at, value: value as string }
  const entries = Object.entries(value).filter(([, one]) => one !== undefined)
  return { kind: 'map', ...at, entries: new Map(entries.map(([key, one]) => [key, { ...at, value: treeOf(one, at) }])) }
}

const buildOf = (files: LabFiles, folder: string): object => ({
  context: `./${folder}`,
  dockerfile: findFolderDockerfile(files, folder),
})

/** The keys of a Compose service that say what runs. Kubernetes' `command` is Docker's entry point. */
function programOf(files: LabFiles, context: string | undefined, container: Container): object {
  const { image, command = [], args = [] } = container
  const words = (list: string[]): string[] | undefined => (list.length > 0 ? list : undefined)
  const own = { entrypoint: words(command), command: words(args) }
  if (context !== undefined) return { build: buildOf(files, context), image, ...own }
  if (isShell(container))
    return { image: `python:${SANDBOX_PYTHON}-${/busybox|alpine|curl/.test(image) ? 'alpine' : 'slim'}`, ...own }
  return serverImage(image) ? { image, command: words([...command, ...args]) } : { image, ...own }
}

/** Reads a container as the Compose service that is equal to it. `line` is its place in the file of `problems`. */
export function readContainer(
  files: LabFiles,
  images: readonly LabService[],
  workload: string,
  container: Container,
  environment: Record<string, string>,
  problems: Problems,
  line = 1,
): LabService {
  const context = findBuildContext(files, images, container.image)
  const {
    packages,
    pins,
    older,
    environment: { PYTHONPATH } = {},
  } = images.find((one) => one.context === context) ?? {}
  const service = readAsService(files, workload, problems, line, {
    ...programOf(files, context, container),
    working_dir: container.workingDir || undefined,
    // Installing a project's own package adds to this variable.
    environment: { PYTHONPATH, ...environment },
    expose: container.ports?.map(({ containerPort }) => containerPort),
  })
  const memory = Math.ceil(parseQuantity(container.resources?.limits?.['memory'] ?? '0') ?? 0)
  return {
    ...service,
    ...(memory > 0 && { memory }),
    ...(packages && { packages }),
    ...(pins && { pins }),
    ...(older && { older }),
  }
}

function readAsService(files: LabFiles, name: string, problems: Problems, line: number, keys: object): LabService {
  const at = { line, from: { file: problems.file, base: '' } }
  // Kubernetes ignores an image's HEALTHCHECK.
  const value = treeOf({ ...keys, healthcheck: { disable: true } }, at)
  const around = { files, dotEnv: {}, stores: { secrets: new Map(), configs: new Map() }, isExact: true } as const
  return readService({ key: `services.${name}`, ...at, value, problems }, around)!.service
}

/** The image of a folder, for its packages. Its problems count only once a container uses it. */
export function readImage(files: LabFiles, folder: string, name = lastPart(folder)): LabService {
  return {
    ...readAsService(files, name, createProblems(''), 1, { build: buildOf(files, folder), image: name }),
    replicas: 0,
  }
}

/** What the kernel starts for a container, or why it cannot. A command that fails does so in the container. */
export function containerService(
  files: LabFiles,
  images: readonly LabService[],
  workload: string,
  container: Container,
  environment: Record<string, string>,
): { service: LabService } | { error: string } {
  const pull = pullProblem(files, images, container)
  if (pull) return { error: `${pull.message}. ${pull.help}` }
  const problems = createProblems('')
  const service = readContainer(files, images, workload, container, environment, problems)
  const unbuilt = problems.list.find(({ file }) => /(^|\/)[Dd]ockerfile$/.test(file))
  if (unbuilt) return { error: `${unbuilt.file}:${unbuilt.line}: ${unbuilt.message}. ${unbuilt.help}` }
  const idle = commandProblem(files, service)
  return idle ? { error: `${idle.message}. ${idle.help}` } : { service }
}

export function commandProblem(
  files: LabFiles,
  { command, broker, context, image }: LabService,
): { message: string; help: string } | null {
  if (command.length > 0 || broker) return null
  const way =
    findFolderDockerfile(files, context) === undefined
      ? `Write ${context === '' ? '' : `${context}/`}Dockerfile with a CMD`
      : 'Add a CMD to its Dockerfile'
  return { message: `the image ${image} has no command`, help: `${way}, or give the container a \`command\`.` }
}
