import type { CopyRule, LabService } from '../../contract/lab.ts'
import { getParentFolder, joinContainerPath, resolvePath } from '../paths.ts'
import type { SourceLocation } from '../problems.ts'
import {
  asFlag,
  asItems,
  asMap,
  asText,
  knownFields,
  note,
  ownFields,
  reportField,
  type Field,
} from '../yaml/fields.ts'
import { hasLabFile, type LabFiles } from './compose-files.ts'

export type Volume = NonNullable<LabService['volumes']>[number]
/** If the volume must be declared under `volumes`: the line of its name. */
export interface ReadVolume {
  volume: Volume
  declared: (SourceLocation & { name: string }) | null
}

const HELP =
  'Write "NAME:/path" for a volume that is declared under the top-level `volumes`, or "./folder:/path" for a project folder.'

/**
 * Reads `volumes:` of a service in the short and the long form. Source:
 * https://docs.docker.com/reference/compose-file/services/#volumes
 */
export function readVolumes(field: Field, files: LabFiles): ReadVolume[] {
  return (asItems(field, 'volumes: ["data:/data"]') ?? []).flatMap((item) => {
    const read = item.value.kind === 'map' ? readLong(item, files) : readShort(item, files)
    return read ?? []
  })
}

/** Options without an effect in a lab: for SELinux, for macOS, and whether a new volume gets the image's files. */
const MODES_WITHOUT_EFFECT = new Set(['rw', 'z', 'Z', 'cached', 'delegated', 'consistent', 'nocopy'])

function readShort(item: Field, files: LabFiles): ReadVolume | null {
  const text = asText(item, '"data:/data"')
  if (text === null) return null
  const [source = '', target, mode = '', ...rest] = text.split(':')
  if (target === undefined && source.startsWith('/')) return anonymous(item, source)
  const modes = mode.split(',').filter((word) => word !== '' && !MODES_WITHOUT_EFFECT.has(word))
  if (target === undefined || rest.length > 0 || modes.some((mode) => mode !== 'ro')) {
    return reportField(item, `"${text}" is not a volume that a lab supports`, HELP)
  }
  return make(item, files, source, target, modes.length > 0)
}

function readLong(item: Field, files: LabFiles): ReadVolume | null {
  if (item.value.kind !== 'map') return null
  const fields = knownFields(item.value, item.key, 'services.*.volumes', item.problems)
  const type = fields.get('type')
  const kind = type ? asText(type, 'volume') : 'volume'
  if (type && !['volume', 'bind', 'tmpfs'].includes(kind ?? ''))
    return reportField(type, '`type` must be volume, bind or tmpfs', HELP)
  const [source, target] = [fields.get('source'), fields.get('target')]
  if (target && kind === 'tmpfs') return readTmpfs(target)[0] ?? null
  if (target && !source && kind === 'volume') return anonymous(item, asText(target, '/data') ?? '')
  if (!source || !target) return reportField(item, 'a volume needs `source` and `target`', HELP)
  const readOnly = fields.get('read_only')
  const [from, to] = [asText(source, 'data'), asText(target, '/data')]
  return from === null || to === null
    ? null
    : make(
        item,
        files,
        kind === 'bind' && !/^[./~]/.test(from) ? `./${from}` : from,
        to,
        readOnly ? asFlag(readOnly) === true : false,
      )
}

/** Reads a volume that only this service has. */
function anonymous(item: Field, target: string): ReadVolume | null {
  const path = readTarget(item, target)
  return path === null
    ? null
    : { volume: { name: `${item.key.split('.')[1]}:${path}`, target: path, readOnly: false }, declared: null }
}

/** Reads `tmpfs:`, folders in memory that are empty at each start. A lab's own /tmp and /run are always like this. */
export function readTmpfs(field: Field): ReadVolume[] {
  const items = field.value.kind === 'list' ? (asItems(field, 'tmpfs: [/cache]') ?? []) : [field]
  return items.flatMap((item) => {
    const target = asText(item, '/cache')?.split(':')[0] ?? '/tmp'
    const path = target === '/tmp' || target === '/run' ? null : readTarget(item, target)
    return path === null ? [] : [{ volume: { name: `tmpfs:${path}`, target: path, readOnly: false }, declared: null }]
  })
}

/** Folders that all services share. A volume in their place would hide the sandbox itself. */
const TAKEN =
  /^\/(lib|dev|proc|tmp|usr|usr\/(s?bin|lib\w*|include|share|local|src))?$|^\/(lib|dev|proc|usr\/(s?bin|lib\w*|include|share(?!\/nginx\b)))\//

function readTarget(item: Field, target: string): string | null {
  const path = target.replace(/\/+$/, '')
  if (!/^\/[^:]*[^/:]$/.test(path) || path.split('/').some((step) => step === '..' || step === '.')) {
    return reportField(
      item,
      `"${target}" is not a path in the container`,
      'A volume appears at an absolute path, such as /data.',
    )
  }
  if (TAKEN.test(path)) {
    note(
      item,
      `nothing is mounted at ${path}, which belongs to the sandbox. To share or keep files, choose a path such as /data`,
    )
    return null
  }
  return path
}

function make(item: Field, files: LabFiles, source: string, target: string, readOnly: boolean): ReadVolume | null {
  const path = readTarget(item, target)
  if (path === null) return null
  if (!/^[./~]/.test(source)) {
    if (!/^[a-zA-Z0-9][a-zA-Z0-9_.-]*$/.test(source))
      return reportField(item, `"${source}" cannot be a volume's name`, HELP)
    return {
      volume: { name: source, target: path, readOnly },
      declared: { name: source, line: item.line, from: item.from },
    }
  }
  // A folder of the machine has nothing to do with the project. Docker makes it if it is missing.
  if (/^[/~]/.test(source)) {
    item.problems.notes.add(
      `${item.from.file}:${item.line}: ${source} is outside the project, so ${path} is an empty folder when the lab starts`,
    )
    return { volume: { name: source, target: path, readOnly }, declared: null }
  }
  const found = resolvePath(item.from.base, source)
  if (found === null) {
    return reportField(
      item,
      `${source} is outside the project`,
      'Name a file or a folder beside the Compose file, such as ./data.',
    )
  }
  return {
    volume: { name: `./${found}`, target: path, readOnly, ...(hasLabFile(files, found) ? { file: true } : {}) },
    declared: null,
  }
}

/** Mounts each file that a Dockerfile copies into the image of a server, which has no files of its own in a lab. */
export function copiesToMounts(copies: readonly CopyRule[], files: LabFiles): ReadVolume[] {
  const targets = new Map<string, string>()
  for (const { from, to, into } of copies) {
    const folder = from.includes('*') ? getParentFolder(from) : from
    const [prefix = '', suffix = ''] = from.split('*')
    for (const path of Object.keys(files)) {
      if (path === from) targets.set(into ? joinContainerPath(to, path.slice(path.lastIndexOf('/') + 1)) : to, path)
      else if (
        folder === from ? from === '' || path.startsWith(`${from}/`) : path.startsWith(prefix) && path.endsWith(suffix)
      )
        targets.set(joinContainerPath(to, path.slice(folder === '' ? 0 : folder.length + 1)), path)
    }
  }
  return [...targets].map(([target, path]) => ({
    volume: { name: `./${path}`, target, readOnly: true, file: true },
    declared: null,
  }))
}

/** Reads the top-level `volumes`, whose names services may use. */
export function readTopVolumes(field: Field | undefined): Set<string> {
  if (!field) return new Set()
  const volumes = ownFields(field, '`volumes`', '{data: {}}')
  for (const volume of volumes) {
    if (volume.value.kind === 'scalar' && volume.value.value === null) continue
    const map = asMap(volume, '{}')
    const driver = map && knownFields(map, volume.key, 'volumes.*', volume.problems).get('driver')
    if (driver && asText(driver, 'local') !== 'local') note(driver, 'every volume of a lab is local, and starts empty')
  }
  return new Set(volumes.map((v) => v.key.slice('volumes.'.length)))
}
