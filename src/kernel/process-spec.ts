import { containerPath, getCopyRules, HOME, PYTHON_VERSION } from '../contract/container.ts'
import type { Files } from '../contract/files.ts'
import { computeUnreservedConcurrency, type FunctionSettings } from '../contract/functions.ts'
import { getServerSystem, type LabService } from '../contract/lab.ts'
import type { ProcessSpec } from '../contract/process.ts'
import { getProcessService, type Kernel } from './kernel.ts'
import type { ProcessState } from './state.ts'
import { readMountedCode } from './volumes.ts'

/**
 * Everything from which a process is created: the lab's command and environment, and the current workspace. `left`: the
 * files of the previous process in the same container.
 */
export function processSpec(
  k: Kernel,
  process: ProcessState,
  entropy: ProcessSpec['entropy'],
  left?: unknown,
): ProcessSpec {
  const service = getProcessService(k, process)
  const step = service.steps?.[process.program]
  const cwd = step?.cwd ?? service.cwd ?? HOME
  const hostname = service.hostname ?? process.name
  const { execution } = process
  const server = execution ? undefined : getServerSystem(service)
  // The files of a function are for its environments.
  const isPlatform = server !== undefined && service.function !== undefined
  const mountedCode = server === undefined ? readMountedCode(k, service) : undefined
  return {
    name: process.name,
    ip: process.ip,
    argv: [...(step?.argv ?? execution?.start.argv ?? service.command)],
    env: {
      HOME: '/root',
      HOSTNAME: hostname,
      LANG: 'C.UTF-8',
      PWD: cwd,
      PYTHONUNBUFFERED: '1',
      ...(server === undefined && !execution ? { PYTHON_VERSION } : {}),
      ...execution?.start.env,
      ...service.environment,
      ...step?.environment,
    },
    cwd,
    files: left === undefined && !isPlatform ? filesOf(k, service) : {},
    entropy,
    epoch: k.request.epoch,
    hostname,
    ...(k.request.machinesDiffer && server === undefined ? { differs: true } : {}),
    ...(server === undefined ? {} : { server }),
    ...(server !== undefined && service.image ? { image: service.image } : {}),
    // The platform of a function stops its environments itself.
    ...(service.init || execution ? { hasInit: true } : {}),
    ...(process.pod ? { inPod: true } : {}),
    ...(execution ? { environmentOf: service.name } : {}),
    ...(service.shellImage ? { shellImage: service.shellImage } : {}),
    ...(service.healthcheck?.probe.kind === 'command' || process.pod?.container?.runsCommands
      ? { hasChecks: true }
      : {}),
    ...(isPlatform ? { function: functionOf(k, service, service.function!) } : {}),
    ...(service.gateway ? { gateway: service.gateway } : {}),
    ...(server === 'nginx' ? { omitted: k.request.lab.omitted?.flatMap(({ hosts }) => hosts) ?? [] } : {}),
    ...(service.schedules ? { schedules: service.schedules } : {}),
    ...(service.aws ? { aws: service.aws } : {}),
    ...(server === 'aws' ? { functions: functionsOf(k) } : {}),
    ...(service.inference ? { inference: service.inference } : {}),
    ...(service.pins ? { pins: service.pins } : {}),
    ...(service.protoc ? { protoc: service.protoc } : {}),
    ...(service.older ? { older: service.older } : {}),
    ...(service.packages
      ? { packages: Object.fromEntries(service.packages.map((name) => [name, k.request.lab.packages![name]!])) }
      : {}),
    ...(process.disk === undefined ? {} : { disk: process.disk }),
    ...(left === undefined ? {} : { left }),
    ...(mountedCode && { mountedCode }),
    ...(service.volumes
      ? {
          volumes: service.volumes.map(({ target, readOnly, file }) => ({
            target,
            readOnly,
            ...(file ? { file } : {}),
          })),
        }
      : {}),
  }
}

/** What a function's platform knows of it. Its packages count as a part of it. */
function functionOf(
  { request: { lab } }: Kernel,
  { packages = [] }: LabService,
  settings: FunctionSettings,
): FunctionSettings {
  const packageBytes = packages.reduce((sum, name) => sum + lab.packages![name]!.length, settings.packageBytes)
  const usesXray = packages.some((name) => /^aws[-_]xray[-_]sdk\b/.test(name))
  return {
    unreserved: computeUnreservedConcurrency(lab.services.map((one) => one.function)),
    ...settings,
    packageBytes,
    ...(usesXray ? { usesXray } : {}),
  }
}

/** The functions that the simulated AWS calls. */
const functionsOf = (k: Kernel): NonNullable<ProcessSpec['functions']> =>
  Object.fromEntries(
    k.request.lab.services.flatMap((one) =>
      one.function?.cloud === 'aws' ? [[one.name, functionOf(k, one, one.function)]] : [],
    ),
  )

/**
 * The container's files: its part of the workspace, and the files that the lab adds. A mounted folder hides the files
 * below it.
 */
function filesOf(k: Kernel, service: LabService): Files {
  const hidden = (service.volumes ?? [])
    .filter(({ name, file }) => name.startsWith('./') && !file)
    .map(({ target }) => `${target}/`)
  const ignored = new Set(service.ignored)
  const placed: Files = Object.fromEntries((service.folders ?? []).map((folder) => [`${folder}/`, '']))
  const copies = getCopyRules(service)
  for (const path of Object.keys(k.state.files).sort()) {
    const clean = path.replace(/^\.?\/+/, '')
    if (ignored.has(clean)) continue
    for (const copied of copies) {
      const target = containerPath(copied, clean)
      if (target !== null && !hidden.some((folder) => target.startsWith(folder))) placed[target] = k.state.files[path]!
    }
  }
  return { ...placed, ...service.written }
}
