import type { AwsSettings } from './aws.ts'
import { CLUSTER_FILE, findClusterFile, isManifest } from './cluster-files.ts'
import type { FileContent, Files } from './files.ts'
import type { FunctionSettings } from './functions.ts'
import type { GatewayApi } from './gateway.ts'
import type { GrafanaConfig } from './grafana.ts'
import type { InferenceTime } from './inference.ts'
import type { ModelCard } from './model-card.ts'
import { PACKAGE_LOCK } from './packages.ts'
import type { PrometheusConfig } from './prometheus.ts'
import type { FunctionSchedule } from './function-schedule.ts'
import { isBus, type ServerSystem } from './servers.ts'

/** A lab, ready to run: what src/lab reads from a Compose file. Plain data. */
export interface LabService {
  /** The Compose service name; also its DNS name. */
  name: string
  /** The Compose `build` context, or '' for the project's root. The service's working directory lies there. */
  context: string
  image: string | null
  command: string[]
  /** Commands that run one after another in place of `command`, as with `--before`. */
  steps?: ShellStep[]
  /** If the command is a script: the Python programs that it starts if all goes well. It has no effect on a run. */
  programs?: ScriptProgram[]
  /** The shells of its image, if they are not those of a recent Debian. */
  shellImage?: ShellImage
  /** Set if an init is process 1 and passes signals on to the command: `init: true`. */
  init?: true
  /**
   * The server that the lab simulates for the service's image. It need not be a broker: the field keeps this name
   * because hosts and stored runs use it. See `serverOf` and `isBroker`.
   */
  broker?: ServerSystem
  /** Set if the service stands for the pods of a cluster. It then describes their container as first applied. */
  workload?: 'Deployment' | 'StatefulSet' | 'Job' | 'CronJob' | 'Pod'
  /** Set if the workload's manifest asks for no pods, as with `replicas: 0`. */
  dormant?: true
  /** For a Prometheus: its configuration file. */
  prometheus?: PrometheusConfig
  /** The content of its files, if it is a Grafana. */
  grafana?: GrafanaConfig
  /** For a serverless function: its settings. `command` then starts an environment of it. */
  function?: FunctionSettings
  /** For an API in front of functions: its routes. */
  gateway?: GatewayApi
  /** For the scheduler of functions: when it calls which. */
  schedules?: FunctionSchedule[]
  /** For the simulated AWS: its port, and what it has from the start. */
  aws?: AwsSettings
  environment: Record<string, string>
  /** Container ports of `ports:` and `expose:`. */
  ports: number[]
  /** Ports published to the learner: container port by host port. */
  published: { host: number; container: number }[]
  /** `optional`: the service starts even if the condition cannot be met. */
  dependsOn: {
    service: string
    condition: 'service_started' | 'service_healthy' | 'service_completed_successfully'
    optional?: true
  }[]
  healthcheck: Healthcheck | null
  replicas: number
  networks: string[]
  /**
   * Files that outlive the process and are shared. A name that begins with ./ is a folder of the workspace, or with
   * `file` a single file.
   */
  volumes?: Volume[]
  /** The working directory of the program; /app by default. */
  cwd?: string
  /**
   * Workspace files in the service's image, each with its absolute path. Later entries replace earlier ones. By default
   * the context is at /app.
   */
  copies?: CopyRule[]
  /** Workspace files that are left out of the image. */
  ignored?: string[]
  /** Empty folders in the service's image. */
  folders?: string[]
  /** Files that the lab writes into the container: secrets and configs. */
  written?: Record<string, string>
  hostname?: string
  /** Further host names of the service. `networks`: where a name is valid, if not on all of the service's networks. */
  aliases?: { name: string; networks?: string[] }[]
  /** Host names that only this service can resolve, and their addresses; '' is a host outside the lab. */
  hosts?: Record<string, string>
  /** Set if all networks of the service are internal. */
  isolated?: true
  /** The service's memory limit in bytes. */
  memory?: number
  /** How long a run of a model takes; INFERENCE_TIME if it is not said. */
  inference?: InferenceTime
  /** Which exits lead to a restart, and how many restarts there are at most. If absent, the service never restarts. */
  restart?: { after: 'failure' | 'any'; most?: number }
  /** The signal that stops the service, and the time it has to exit; by default SIGTERM and 10 s. */
  stop?: { signal?: 'SIGINT'; graceMs?: number }
  /** How the image installs its packages, if its Dockerfile does. */
  installs?: Install[]
  /** Installed packages besides those of the sandbox, by their names in Lab.packages. */
  packages?: string[]
  /**
   * Earlier versions that the service was written for, by their names in python/faultline/patches/older_versions.py;
   * `python3.9` if its image has that Python.
   */
  older?: string[]
  protoc?: ProtocRun[]
  pins?: Pins
}

/** How the versions that a project asks for differ from the sandbox's (python/faultline/patches/pins). */
export interface Pins {
  /** The packages that take the place of the sandbox's, as their names and their names in Lab.packages. */
  replacing: Record<string, string>
  /** The sandbox's packages that the service needs. They are imported afresh if they use a replaced one. */
  needed: string[]
  /** What to add to an error that involves a package, by the package's name. */
  hints: Record<string, string>
}

/**
 * A command such as `pip install -r requirements.txt`: its file and line, the folder in which it runs, and the
 * workspace files that the image has by that point.
 */
export interface Install {
  file: string
  line: number
  cwd: string
  words: string[]
  copies: CopyRule[]
}

/**
 * Python packages by names that identify their content: equal names mean equal bytes. Each is a zip of what pip would
 * install into site-packages.
 */
export type Packages = Record<string, Uint8Array>

/** The server that the lab simulates for a service; undefined if the service runs its own program. */
export const getServerSystem = ({ broker }: Pick<LabService, 'broker'>): ServerSystem | undefined => broker

/** Whether the service's files are a Python program: its own, or that of a function. */
export const hasProgram = (service: Pick<LabService, 'broker' | 'function'>): boolean =>
  getServerSystem(service) === undefined || (service.function !== undefined && !service.function.modelled)

/** Whether the service is a message broker. */
export const isBroker = (service: Pick<LabService, 'broker'>): boolean => isBus(getServerSystem(service))

/** `old-debian` has bash 5.0 or earlier. On `alpine`, sh is BusyBox's ash instead of dash. */
export type ShellImage = 'debian' | 'old-debian' | 'alpine'

export interface ScriptProgram {
  argv: string[]
  environment: Record<string, string>
  cwd: string
}

/**
 * One of several commands. `ok` and `failed` are the index of the next one after exit code 0 and after any other; null
 * ends the container.
 */
export interface ShellStep extends ScriptProgram {
  ok: number | null
  failed: number | null
  /** Runs only once in a container. Such steps come first. */
  isSetUp?: true
}

/**
 * Copies a file, or the content of a folder, to an absolute path. With `into`, that path is a folder in which a file
 * keeps its name.
 */
export interface CopyRule {
  from: string
  to: string
  into?: true
}

export interface Volume {
  name: string
  target: string
  readOnly: boolean
  file?: boolean
}

export interface Healthcheck {
  probe: Probe
  intervalMs: number
  timeoutMs: number
  retries: number
  startPeriodMs: number
  /** Time between two probes during the start period, until one succeeds; 5 s by default. */
  startIntervalMs?: number
}

/**
 * What a health check does. The kernel makes a plain request or connection itself. A `command` runs in the container.
 * `assumed` stands for one that a lab cannot run: it passes once the service listens, or at once if that has no ports.
 */
export type Probe = NetworkProbe | { kind: 'command'; argv: string[] } | { kind: 'assumed' }

export const ASSUMED_HEALTH = 'the service counts as healthy while it runs and, if it has ports, listens on one'

/** `any`: every answer counts as healthy, whatever its status. */
export type NetworkProbe =
  | { kind: 'http'; port: number; path: string; method?: 'HEAD'; any?: true }
  | { kind: 'tcp'; port: number }

export interface Lab {
  name: string
  services: LabService[]
  /** Notes on the project's files, shown at the start. */
  notes?: string[]
  /** Those of the notes that only say how the project was found. */
  discoveryNotes?: string[]
  /** The services that are left out, such as a front end, with their host names and their ports on the host. */
  omitted?: { name: string; hosts: string[]; published: number[] }[]
  /** The packages of all services. */
  packages?: Packages
  /** What the project says about its models. It has no effect on a run. */
  models?: ModelCard[]
  cluster?: LabCluster
}

/**
 * A Kubernetes cluster. Each of its Deployments and Jobs is also one of the lab's services, with `workload` set and no
 * replicas, because the cluster starts their processes.
 */
export interface LabCluster {
  /** The workspace files that are applied at the start, in order. A kustomization stands for what it makes. */
  manifests: string[]
  /** By the folder of each of those kustomizations, the files that go into it. */
  kustomized?: Record<string, string[]>
  /** The images that can be built from the workspace, as services without replicas. They carry the packages. */
  images: LabService[]
  /** The Services of these manifests, with the ports that a client dials. `broker`: the server behind one, if any. */
  addresses?: Pick<LabService, 'name' | 'ports' | 'broker'>[]
  /** How many pods run at a time, if that is fewer than `LIMITS.pods`. */
  maxPods?: number
}

/** Everything in a lab that may need packages: its services, and then the images of its cluster. */
export const servicesAndImages = ({ services, cluster }: Lab): LabService[] => [...services, ...(cluster?.images ?? [])]

/** Files that list the Python packages of a service. */
export const PACKAGE_LIST = /(^|\/)([^/]*requirements[^/]*\.txt|requirements\/[^/]+\.txt|pyproject\.toml|Pipfile)$/

const COMPOSE = /^(docker-)?compose\.ya?ml$/

/**
 * Whether a file called template.yaml is a SAM template with functions. Many projects have others, such as the template
 * of an e-mail.
 */
export const describesFunctions = (content: FileContent | undefined): boolean =>
  typeof content === 'string' && /\bAWS::(Serverless|Lambda)::Function\b/.test(content)

const isTemplate = (name: string, content: FileContent | undefined): boolean =>
  /^template\.(ya?ml|json)$/.test(name) && describesFunctions(content)

/** Whether a file says what runs, if it is in the project's root: a Compose file, a SAM template or CLUSTER_FILE. */
export const isLabFile = (name: string, content: FileContent | undefined): boolean =>
  COMPOSE.test(name) || name === CLUSTER_FILE || isTemplate(name, content)

/** The file of a project that says what runs. */
export const findLabFile = (files: Readonly<Files>): string | undefined =>
  Object.keys(files).find((path) => isLabFile(path, files[path])) ?? findClusterFile(files)

/**
 * Whether a lab takes its functions from a file: a template in the root or, without a Compose file there, in a
 * subfolder.
 */
function hasFunctions(path: string, files: Readonly<Files>): boolean {
  const name = path.slice(path.indexOf('/') + 1)
  return isTemplate(name, files[path]) && (name === path || !Object.keys(files).some((other) => COMPOSE.test(other)))
}

/**
 * Whether a file defines the lab. Changes to such files take effect at the next start. `versions`: the project's files,
 * before and after a change.
 */
export const definesLab = (path: string, ...versions: readonly Readonly<Files>[]): boolean =>
  PACKAGE_LIST.test(path) ||
  path === PACKAGE_LOCK ||
  path === CLUSTER_FILE ||
  /(^|\/)((docker-)?compose[^/]*\.ya?ml|samconfig\.toml|[^/]*Dockerfile[^/]*|[^/]*\.dockerignore|[^/]*\.env|[^/]+\.sh)$/.test(
    path,
  ) ||
  versions.some((files) => hasFunctions(path, files) || isManifest(path, files[path]))

/** A mistake in the files of a lesson or lab. It always names a file, a line and the way out. */
export interface SourceProblem {
  file: string
  line: number
  /** Dotted path of the key, e.g. services.orders.ports */
  key: string
  message: string
  /** What to write instead, or what is supported. */
  help: string
}

/** The names of a service's processes: its own name, or name-1 to name-N if it has replicas. */
export const listProcessNames = ({ name, replicas }: Pick<LabService, 'name' | 'replicas'>): string[] =>
  replicas > 1 ? Array.from({ length: replicas }, (_, i) => `${name}-${i + 1}`) : [name]

/** A RUN line that compiles .proto files. `words`: protoc's arguments. `place`: the line, as in Dockerfile:7. */
export interface ProtocRun {
  place: string
  cwd: string
  words: string[]
}
