import { HOME } from '../../contract/container.ts'
import type { LabService } from '../../contract/lab.ts'
import { LIMITS } from '../../contract/limits.ts'
import { servesModels, type ServerSystem } from '../../contract/servers.ts'
import { readServiceEnvironment } from './environment.ts'
import { readHealthcheck } from './healthcheck.ts'
import { bareBuild, readBuild } from '../dockerfile/build.ts'
import type { Build } from '../dockerfile/image.ts'
import { imageProblem, isAwsCliImage, needsNoPassword, olderPython, serverImage } from '../images/supported.ts'
import { dropEmulatorSettings, noteEmulatorGaps } from '../images/localstack.ts'
import { readCommand } from '../shell/read-command.ts'
import { AZURE_HOST, isAzureImage } from '../functions/azure-image.ts'
import { hasTimers, platformPort, readCloudFunction } from '../functions/cloud-function.ts'
import { INVOKE_PORT, isLambdaImage } from '../functions/lambda-image.ts'
import { readLambda } from '../functions/lambda-service.ts'
import { readGrafana } from '../grafana/provisioning.ts'
import type { Variables } from './interpolate.ts'
import { readRestartAndStop } from './restart-policy.ts'
import { readInferenceTime } from './inference-time.ts'
import { noteLackingTools, peekAtConfigs, runsJob } from './job.ts'
import { readLimits } from './limits.ts'
import { readLoadTest } from '../k6/config.ts'
import { intoImageFolders, nginxProgram, readNginx, removedFiles } from '../nginx/service.ts'
import { notePostgres } from './postgres.ts'
import { readNames } from './hostnames.ts'
import { readExpose, readPorts } from './ports.ts'
import type { SourceLocation } from '../problems.ts'
import { COMMAND_EXAMPLE, readProgram, readWords, type Program } from './entrypoint.ts'
import { readAlertmanager } from '../alertmanager/config.ts'
import { collectorPorts, readCollector } from '../collector/collector.ts'
import { readPrometheus } from '../prometheus/config.ts'
import { readDependsOn, readLinks, readNetworks, type Dependency } from './dependencies.ts'
import { asFlag, asInteger, asMap, asText, knownFields, note, reportField, type Field } from '../yaml/fields.ts'
import { listeningPorts } from '../images/server-images.ts'
import { readSecretsAndConfigs, type SecretsAndConfigs } from './secrets.ts'
import type { LabFiles } from './compose-files.ts'
import { copiesToMounts, readTmpfs, readVolumes, type ReadVolume } from './volumes.ts'

/** A service with the places in its files that checks across services need. */
export interface ReadService {
  service: LabService
  place: SourceLocation
  dependsPlaces: Map<string, SourceLocation>
  networkPlaces: Map<string, SourceLocation>
  volumePlaces: Map<string, SourceLocation>
  publishedPlaces: SourceLocation[]
  links?: Dependency[]
}

export interface ComposeContext {
  files: LabFiles
  dotEnv: Variables
  stores: SecretsAndConfigs
  /** Set if an image has only the files that its Dockerfile copies, even if the service has a `command`. */
  isExact?: true
}

export function readService(field: Field, around: ComposeContext): ReadService | null {
  const name = field.key.slice('services.'.length)
  if (!/^[a-z0-9][a-z0-9_.-]*$/i.test(name)) {
    reportField(
      field,
      `"${name}" cannot be a service name`,
      "Use letters, digits, - and _: the name is the service's host name.",
    )
  }
  const map = asMap(field, `{build: ., ${COMMAND_EXAMPLE}}`)
  if (!map) return null
  const fields = knownFields(map, field.key, 'services.*', field.problems)
  const get = <T>(key: string, read: (f: Field) => T, otherwise: T): T => {
    const f = fields.get(key)
    return f ? read(f) : otherwise
  }
  const source = readSource(field, fields, around)
  if (source.build) field.problems.builds.set(name, source.build)
  if (source.server?.system === 'aws') dropEmulatorSettings(fields)
  const ports = get('ports', readPorts, { ports: [], published: [] })
  const links = get('links', readLinks, [])
  const depends = [...get('depends_on', readDependsOn, []), ...links].filter(
    (dependency, i, all) => all.findIndex(({ service }) => service === dependency.service) === i,
  )
  const networks = get('networks', readNetworks, [])
  const volumes = [
    ...(source.copied ?? []),
    ...get('volumes', (f) => readVolumes(f, around.files), []),
    ...get('tmpfs', readTmpfs, []),
  ]
  const system = source.server?.system
  if (system && !READ_FILES.includes(system)) checkServerFiles(field, fields, volumes)
  const written = {
    ...(source.environment ?? source.build?.image?.environment),
    ...readServiceEnvironment(fields.get('environment'), fields.get('env_file'), around.files, around.dotEnv),
  }
  const { environment, arguments: started } = translated(field, source, written)
  const mounted = volumes.map(({ volume }) => volume)
  if (system === 'postgres') notePostgres(field, source.image!, environment, mounted)
  if (system === 'aws') noteEmulatorGaps(field, fields, source.image!, environment)
  const limits = readLimits(fields)
  const base = source.build ? source.build.image?.base : source.image
  const lambda =
    base && isLambdaImage(base)
      ? readLambda(field, fields, {
          image: base,
          built: source.build?.image ?? null,
          environment,
          memory: limits.memory,
          volumes: mounted,
          files: around.files,
        })
      : null
  const built = {
    context: source.context,
    image: source.build?.image ?? null,
    dockerfile: source.build?.dockerfile ?? '',
    imageName: source.image,
    volumes: mounted,
    isExact: around.isExact ?? false,
    ...(source.isJob && !source.build
      ? {
          pulled: {
            entrypoint: isAwsCliImage(source.image!) ? ['aws'] : [],
            written: peekAtConfigs(fields, around.stores),
          },
        }
      : {}),
  }
  const own = lambda || source.server ? null : readProgram(field, fields, built, environment, around.files)
  const program: Program =
    lambda ?? own?.program ?? source.program ?? serverProgram(fields, environment, started, system)
  if (source.isJob) noteLackingTools(fields.get('entrypoint') ?? fields.get('command') ?? field, program)
  const cloud = lambda
    ? null
    : readCloudFunction(field, map, {
        ...program,
        memory: limits.memory,
        hasTimers: () =>
          hasTimers(around.files, [
            ...(isAzureImage(source.image) ? [] : [source.context]),
            ...mounted.map(({ name: folder }) => folder.replace(/^\.\//, '')),
          ]),
      })
  const replicas = readReplicas(fields)
  if ((lambda ?? cloud) && replicas > 1)
    reportField(
      field,
      'a function has no replicas: its platform starts as many copies as it needs',
      'Remove `replicas` or `scale`.',
    )
  const ownPorts: number[] = lambda
    ? [INVOKE_PORT]
    : cloud
      ? [platformPort(cloud, environment)]
      : isAzureImage(base)
        ? [AZURE_HOST.port]
        : []
  const bare = source.isBare && !lambda ? bareImage(field, program, mounted, source.image!) : {}
  get('network_mode', checkNetworkMode, undefined)
  const readOnly = fields.get('read_only')
  if (readOnly && asFlag(readOnly))
    note(
      readOnly,
      '`read_only` has no effect in a lab: the service can write to its disk. Mount a folder with :ro to protect it',
    )
  const given = { ...source.written, ...readSecretsAndConfigs(fields, around.stores, program.cwd ?? HOME) }
  const image = source.build?.image
  const added = { ...image?.written, ...given }
  const container = {
    image: source.image ?? undefined,
    command: program.command,
    volumes: mounted,
    given,
    files: around.files,
  }
  // The server reads its file itself. Here it is only looked through for mistakes.
  if (system === 'alertmanager') readAlertmanager(field, container)
  if (system === 'k6') readLoadTest(fields.get('command') ?? field, container)
  const collector = system === 'otel-collector' ? readCollector(field, { ...container, environment }) : null
  if (system === 'nginx') ownPorts.push(...readNginx(field, container, environment, program.cwd ?? '/'))
  return {
    place: field,
    dependsPlaces: new Map(depends.map((d) => [d.service, d])),
    networkPlaces: new Map(networks.map((n) => [n.name, n])),
    volumePlaces: new Map(volumes.flatMap(({ declared }) => (declared ? [[declared.name, declared]] : []))),
    publishedPlaces: ports.published,
    links,
    service: {
      name,
      context: source.context,
      image: source.image,
      ...program,
      ...bare,
      ...(built.pulled ? { installs: [] } : {}),
      ...(source.build?.ignored.length ? { ignored: source.build.ignored } : {}),
      ...(source.build?.installs.length ? { installs: source.build.installs } : {}),
      ...(image?.protoc.length
        ? { protoc: image.protoc.map(({ line, ...run }) => ({ ...run, place: `${source.build!.dockerfile}:${line}` })) }
        : {}),
      ...(image?.folders.length ? { folders: image.folders } : {}),
      ...(image ? olderPython(image.base) : source.isBare ? olderPython(source.image!) : {}),
      ...(lambda
        ? { broker: 'lambda' as const, ...(source.build ? {} : olderPython(base!)) }
        : source.server
          ? { broker: source.server.system }
          : {}),
      ...(system === 'prometheus' ? { prometheus: readPrometheus(field, container) } : {}),
      ...(system === 'grafana' ? { grafana: readGrafana(field, container, environment) } : {}),
      ...cloud,
      ...(source.server?.system === 'aws' ? { aws: { port: source.server.port } } : {}),
      environment,
      ports: [
        ...new Set([
          ...ownPorts,
          ...(collector
            ? collectorPorts(collector)
            : source.server
              ? listeningPorts(source.server, environment, program.command)
              : []),
          ...ports.ports,
          ...get('expose', readExpose, []),
        ]),
      ],
      published: ports.published.map(({ host, container }) => ({ host, container })),
      dependsOn: depends.map(({ service, condition, optional }) => ({
        service,
        condition,
        ...(optional ? { optional } : {}),
      })),
      healthcheck: readHealthcheck(fields.get('healthcheck'), image?.healthcheck ?? null, {
        name,
        dockerfile: built.dockerfile,
        environment,
        problems: field.problems,
        // The health of a function is that of its platform.
        container: cloud ? null : (own?.container ?? null),
      }),
      ...(get('init', asFlag, false) ? { init: true as const } : {}),
      replicas,
      networks: networks.length > 0 ? networks.map((n) => n.name) : ['default'],
      ...(mounted.length > 0 ? { volumes: mounted } : {}),
      ...(Object.keys(added).length > 0 ? { written: added } : {}),
      ...readNames(fields, networks),
      ...readRestartAndStop(fields, image?.interrupts ?? false),
      ...limits,
      ...readInferenceTime(field, map),
    },
  }
}

/** The simulated servers that read files of their own. */
const READ_FILES: readonly ServerSystem[] = [
  'prometheus',
  'alertmanager',
  'otel-collector',
  'grafana',
  'k6',
  'aws',
  'tensorflow-serving',
  'triton',
  'mlserver',
  'postgres',
  'nginx',
]

interface Source {
  context: string
  image: string | null
  build?: Build
  server?: ReturnType<typeof serverImage>
  isBare?: boolean
  /** Set if the image is a server's or a client's, and the service runs its tools. */
  isJob?: true
  /** What a Dockerfile adds to the image of a server. */
  copied?: ReadVolume[]
  environment?: Variables
  command?: string[]
  program?: Program
  written?: Record<string, string>
}

/**
 * The source of the service's program: `build`, `image`, or both (then `image` is only the name of the built image).
 */
function readSource(service: Field, fields: Map<string, Field>, around: ComposeContext): Source {
  const build = fields.get('build')
  const image = fields.get('image')
  const imageName = image ? asText(image, 'python:3.14-slim') : null
  if (build) {
    const read = readBuild(build, around.files, around.dotEnv)
    const server = read.image && serverOf(read.image.base, fields)
    if (!read.image || !server) return { context: read.context, image: imageName, build: read }
    const { base, copies, environment, command, entrypoint } = read.image
    if (runsJob(base, read.image, fields, around))
      return { context: read.context, image: imageName, build: read, isJob: true }
    if (server.system === 'nginx')
      return {
        context: '',
        image: base,
        server,
        copied: copiesToMounts(intoImageFolders(copies), around.files),
        environment,
        program: nginxProgram(fields, read.image),
        written: removedFiles(read, around.files),
      }
    if (entrypoint)
      note(build, `the ENTRYPOINT of ${read.dockerfile} has no effect: a lab starts its own server for ${base}`)
    return {
      context: '',
      image: base,
      server,
      copied: copiesToMounts(copies, around.files),
      environment,
      ...(command && !entrypoint ? { command } : {}),
    }
  }
  if (!image) {
    reportField(
      service,
      'the service has neither `build` nor `image`',
      'Write `build: ./folder` for your own code, or `image: redis` and the like for a broker.',
    )
  }
  const problem = image && imageName !== null ? imageProblem(imageName) : null
  if (image && problem) reportField(image, problem.message, problem.help)
  if (isAzureImage(imageName)) return { context: '', image: imageName, build: bareBuild(imageName!, service.problems) }
  const server = imageName === null ? undefined : serverOf(imageName, fields)
  if (imageName !== null && (server ? runsJob(imageName, null, fields, around) : isAwsCliImage(imageName)))
    return { context: '', image: imageName, isJob: true }
  return {
    context: '',
    image: imageName,
    ...(server?.system === 'nginx' ? { program: nginxProgram(fields, null) } : {}),
    ...(server ? { server } : { isBare: imageName !== null && problem === null }),
  }
}

function serverOf(image: string, fields: Map<string, Field>): Source['server'] {
  const server = serverImage(image)
  const command = fields.get('command')
  const port = server?.publisher?.port?.(command ? readWords(command).join(' ') : '')
  return server && port !== undefined ? { ...server, port } : server
}

/** Python's own image has none of the project's files except mounted ones, and no packages until pip installs some. */
function bareImage(
  service: Field,
  { command, programs: started }: Program,
  volumes: readonly { name: string }[],
  image: string,
): Partial<LabService> {
  const programs = started?.map(({ argv }) => argv) ?? [command]
  const isMounted = volumes.some(({ name }) => name.startsWith('./'))
  const installs = programs.some((argv) => /(^|\s)pip3?\s+install\b/.test(argv.join(' ')))
  const foreign = programs.find(([program = '', ...args]) =>
    /(^|\/)python[\d.]*$/.test(program)
      ? !isMounted && !args.some((arg) => arg === '-c' || arg === '-m')
      : !installs && /^(uvicorn|fastapi|gunicorn|hypercorn|faststream|celery|pytest|alembic|flask)$/.test(program),
  )
  if (foreign)
    reportField(
      service,
      `${image} does not contain your files and packages, so \`${foreign.join(' ')}\` would fail`,
      'Write `build: .` instead of `image`, or the folder of the service: build: ./orders',
    )
  return { copies: [] }
}

const hasPassword = ({ POSTGRES_PASSWORD = '', POSTGRES_PASSWORD_FILE = '' }: Variables): boolean =>
  POSTGRES_PASSWORD + POSTGRES_PASSWORD_FILE !== ''

/** Translates the settings of another publisher's image. */
function translated(
  service: Field,
  { server, image }: Source,
  environment: Variables,
): { environment: Variables; arguments?: string[] } {
  if (!server?.publisher)
    return {
      environment:
        server?.system === 'postgres' && needsNoPassword(image!) && !hasPassword(environment)
          ? { POSTGRES_HOST_AUTH_METHOD: 'trust', ...environment }
          : environment,
    }
  const missing = server.publisher.missing?.(environment)
  if (missing) reportField(service, ...missing)
  const difference = server.publisher.note?.(environment)
  if (difference) note(service, difference)
  return server.publisher.translate(environment)
}

function serverProgram(
  fields: Map<string, Field>,
  environment: Variables,
  started: string[] = [],
  system?: ServerSystem,
): Program {
  const entrypoint = fields.get('entrypoint')
  // Many projects start Redis or a model server by its program's name, which changes nothing.
  const words = entrypoint ? readWords(entrypoint) : []
  const begin = servesModels(system) || /(^|\/)(redis|valkey)-server$/.test(words[0] ?? '') ? words : []
  if (entrypoint && begin.length === 0)
    reportField(
      entrypoint,
      'a lab simulates this image, and starts it automatically',
      'Write its options in `command`.',
    )
  const command = fields.get('command')
  return { command: [...begin, ...(command ? withoutShell(command, readWords(command), environment) : started)] }
}

/**
 * Many projects start a server by a shell, which gives it variables: `sh -c "redis-server --requirepass $$PASSWORD"`.
 */
function withoutShell(command: Field, words: string[], environment: Variables): string[] {
  const [shell = '', flag = '', script] = words
  if (!/(^|\/)(ba|da|a)?sh$/.test(shell) || !/^-\w*c$/.test(flag) || script === undefined) return words
  const container = { files: {}, copies: [], folders: [], environment, cwd: '/', image: 'debian' } as const
  const { programs, remarks } = readCommand(words, container, command, true)
  for (const { kind, message, help } of remarks) if (kind === 'error') reportField(command, message, help)
  if (/[;&|\n]/.test(script.trim()))
    note(
      command,
      'a lab simulates this server, so only the last program of this command counts. Give other steps a service of their own, with the same image',
    )
  // The image's own entry point passes its arguments on to the server.
  return (programs?.at(-1)?.argv ?? []).filter((word, i) => i > 0 || !word.endsWith('docker-entrypoint.sh'))
}

/** Where brokers keep their data and logs. */
const DATA = /\/(data|datalog|logs?|mnesia)(\/|$)|^\/(var\/lib|bitnami)(\/|$)/

/** Names the configuration files of a simulated server, because they have no effect. */
function checkServerFiles(service: Field, fields: Map<string, Field>, volumes: readonly ReadVolume[]): void {
  for (const { volume } of volumes.filter(
    ({ volume: { name, file, target } }) => name.startsWith('./') && (file || !DATA.test(target)),
  ))
    note(
      fields.get('volumes') ?? service,
      `${volume.name} has no effect, because this server of a lab reads no files. Write its settings in \`environment\` or \`command\` (docs/projects/COMPOSE.md, Servers)`,
    )
}

function checkNetworkMode(field: Field): void {
  const mode = asText(field, 'bridge')
  if (mode !== null && mode !== 'bridge' && mode !== 'default')
    reportField(
      field,
      `a lab does not support the network mode ${mode}`,
      'Remove this key: services reach each other by name, and `ports` publishes them. Use `networks` to keep some apart.',
    )
}

function readReplicas(fields: Map<string, Field>): number {
  const deploy = fields.get('deploy')
  const map = deploy && asMap(deploy, '{replicas: 2}')
  const inside = map && knownFields(map, deploy.key, 'services.*.deploy', deploy.problems)
  const mode = inside?.get('mode')
  if (mode && !['replicated', 'global'].includes(asText(mode, 'replicated') ?? ''))
    reportField(mode, '`mode` must be replicated or global', 'Leave it out.')
  const replicas = inside?.get('replicas') ?? fields.get('scale')
  return (replicas && asInteger(replicas, 1, LIMITS.replicas)) ?? 1
}
