import { toFileBytes, type FileContent } from '../contract/files.ts'
import { getServerSystem, type LabService } from '../contract/lab.ts'
import { CODE_FILE, type FileViews, type ProcessOutput } from '../contract/process.ts'
import { enqueueInput } from './inbox.ts'
import { processAt, getProcessService, type Kernel } from './kernel.ts'
import type { Volumes } from './state.ts'

/**
 * The kernel keeps the volumes (SPEC P8). A process writes to its own copy. At the end of its step, the changes go to
 * all other processes with that volume, at the same instant.
 */

type FileOutput = Extract<ProcessOutput, { kind: 'file' }>

/**
 * Creates the volumes with their first files. A workspace folder that a service mounts (`./data`) is a volume too, with
 * the files in it. So is a single file, under the name ''.
 */
export function createInitialVolumes(k: Pick<Kernel, 'request'>): Volumes {
  const volumes: Volumes = {}
  for (const volume of k.request.lab.services.flatMap((service) => service.volumes ?? [])) {
    const files = (volumes[volume.name] ??= {})
    for (const [path, content] of Object.entries(k.request.files)) {
      const inside = insideOf(volume, path)
      if (inside !== null) files[inside] = toFileBytes(content)
    }
  }
  return volumes
}

/** The path of a workspace file within a volume; null if the volume does not include it. */
function insideOf({ name, file }: Volume, path: string): string | null {
  if (!name.startsWith('./')) return null
  const source = name.slice(2)
  if (file) return path === source ? '' : null
  return source === '' ? path : path.startsWith(`${source}/`) ? path.slice(source.length + 1) : null
}

const pathIn = ({ target }: Volume, inside: string): string => (inside === '' ? target : `${target}/${inside}`)

/** Sends a process the current files of its volumes, before its program starts. */
export function sendVolumes(k: Kernel, p: number): void {
  for (const volume of volumesOf(k, p)) {
    for (const path of Object.keys(k.state.volumes[volume.name] ?? {}).sort()) {
      enqueueInput(k, p, { kind: 'file', path: pathIn(volume, path), bytes: k.state.volumes[volume.name]![path]! })
    }
  }
}

/**
 * A process's `own` files, with its volumes as the kernel has them: its copy of those may be behind or ahead, and is
 * gone after a crash.
 */
export function withVolumeFiles(k: Kernel, p: number, own: FileViews): FileViews {
  const files = new Map([...own].filter(([path]) => sharedVolumeAt(k, p, path) === undefined))
  for (const volume of volumesOf(k, p)) {
    for (const [inside, bytes] of Object.entries(k.state.volumes[volume.name] ?? {})) {
      const path = pathIn(volume, inside)
      if (sharedVolumeAt(k, p, path) === volume) files.set(path, bytes)
    }
  }
  return files
}

const decoder = new TextDecoder()

/** The code that a service gets from the workspace's mounted folders; undefined if there is none. */
export function readMountedCode(k: Kernel, { volumes = [] }: LabService): Record<string, string> | undefined {
  const code = volumes
    .filter(({ name }) => name.startsWith('./'))
    .flatMap((volume) =>
      Object.entries(k.state.volumes[volume.name] ?? {})
        .map(([inside, bytes]) => [pathIn(volume, inside), bytes] as const)
        .filter(([path]) => CODE_FILE.test(path))
        .map(([path, bytes]) => [path, decoder.decode(bytes)] as const),
    )
  return code.length === 0 ? undefined : Object.fromEntries(code)
}

/** Handles a file of a volume that a process has written or removed (null). */
export function onFile(k: Kernel, p: number, { path, bytes }: FileOutput): void {
  const mount = sharedVolumeAt(k, p, path)
  if (mount) keep(k, mount.name, path.slice(mount.target.length + 1), bytes, p)
}

/** The volume in which the kernel keeps a file of a process, if any. */
function sharedVolumeAt(k: Kernel, p: number, path: string): Volume | undefined {
  const mounts = volumesOf(k, p).filter(({ target, file }) => (file ? path === target : path.startsWith(`${target}/`)))
  // If one volume is mounted inside another, the inner one contains the file.
  const mount = mounts.toSorted((a, b) => b.target.length - a.target.length)[0]
  // A tmpfs folder belongs to the process alone.
  return mount?.name.startsWith('tmpfs:') ? undefined : mount
}

/** Updates the volumes after an edit of a workspace file, as a bind mount does on a real host. */
export function onEdit(k: Kernel, path: string, content: FileContent | null): void {
  const mounted = new Map(
    k.request.lab.services.flatMap((service) => service.volumes ?? []).map((volume) => [volume.name, volume]),
  )
  for (const volume of mounted.values()) {
    const inside = insideOf(volume, path)
    if (inside !== null) keep(k, volume.name, inside, content === null ? null : toFileBytes(content), -1)
  }
}

/** Gives a volume new content, as a kubelet does for a ConfigMap. Null deletes the volume. */
export function replaceVolume(k: Kernel, volume: string, files: Record<string, Uint8Array> | null): void {
  const old = Object.keys((k.state.volumes[volume] ??= {}))
  for (const path of old) if (!Object.hasOwn(files ?? {}, path)) keep(k, volume, path, null, -1)
  for (const [path, bytes] of Object.entries(files ?? {})) keep(k, volume, path, bytes, -1)
  if (files === null) delete k.state.volumes[volume]
}

/** Sends the changed file to all processes with this volume except the one that wrote it. */
function keep(k: Kernel, volume: string, inside: string, bytes: Uint8Array | null, writer: number): void {
  const files = k.state.volumes[volume]!
  // Copy on write: checkpoints share the bytes of unchanged files.
  if (bytes === null) delete files[inside]
  else files[inside] = bytes
  for (const other of k.state.processes.keys()) {
    if (other === writer) continue
    for (const mount of volumesOf(k, other)) {
      if (mount.name === volume) enqueueInput(k, other, { kind: 'file', path: pathIn(mount, inside), bytes })
    }
  }
}

type Volume = NonNullable<LabService['volumes']>[number]

/** The platform of a function has none of its volumes: its environments do. */
function volumesOf(k: Kernel, p: number): Volume[] {
  const process = processAt(k, p)
  const service = getProcessService(k, process)
  return service.function && getServerSystem(service) && !process.execution ? [] : (service.volumes ?? [])
}
