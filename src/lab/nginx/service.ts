import { getFileText } from '../../contract/files.ts'
import type { CopyRule, LabService } from '../../contract/lab.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readWords, type Program } from '../compose/entrypoint.ts'
import type { Build } from '../dockerfile/image.ts'
import { parseInstructions } from '../dockerfile/instructions.ts'
import type { Container } from '../images/settings-file.ts'
import { formatCodeList } from '../problems.ts'
import { note, type Field } from '../yaml/fields.ts'
import { runEntryPoint } from './entry-point.ts'
import { DEFAULT_SITE, ENTRY_POINT, IMAGE_FOLDERS, imageFiles } from './image.ts'
import { readConfig } from './read-config.ts'
import { ConfigError, type Place } from './syntax.ts'

/** A service of the image nginx. The server reads its files itself; here they are read for its ports, and for notes. */

/** Joins the entry point and the command as Docker does. The project's files arrive as mounts. */
export function nginxProgram(fields: Map<string, Field>, image: Build['image']): Program {
  const [entrypoint, command] = ['entrypoint', 'command'].map((key) => fields.has(key) && readWords(fields.get(key)!))
  const inherited = entrypoint ? [] : (image?.command ?? (image?.entrypoint ? [] : ['nginx']))
  const words = [...(entrypoint || (image?.entrypoint ?? [ENTRY_POINT])), ...(command || inherited)]
  return { command: words, cwd: image?.cwd ?? '/', copies: [] }
}

export const intoImageFolders = (copies: readonly CopyRule[]): CopyRule[] =>
  copies.map((copied) => (IMAGE_FOLDERS.includes(copied.to) ? { ...copied, into: true } : copied))

/** Many Dockerfiles remove the image's own site. An empty file does the same. */
export function removedFiles(build: Build, files: LabFiles): Record<string, string> {
  const removes = parseInstructions(getFileText(files, build.dockerfile) ?? '').some(
    ({ name, rest }) =>
      name === 'RUN' && /\brm\b[^&;]*\s\/etc\/nginx\/conf\.d(\/(default\.conf|\*(\.conf)?)?)?(\s|;|$)/.test(rest),
  )
  return removes ? { [DEFAULT_SITE]: '' } : {}
}

/** Whether the project gives nginx any file. Without one, it would only show its welcome page. */
export const hasOwnFiles = ({ volumes = [], written = {} }: LabService, files: LabFiles): boolean =>
  mountedFiles(volumes, files).size > 0 || Object.values(written).some((text) => text !== '')

/** The project's file at each path of the container. */
function mountedFiles(volumes: Container['volumes'], files: LabFiles): Map<string, string> {
  return new Map(
    volumes
      .filter(({ name }) => name.startsWith('./'))
      .flatMap(({ name, target, file }): [string, string][] => {
        if (file) return [[target, name.slice(2)]]
        const folder = name === './' ? '' : `${name.slice(2)}/`
        return Object.keys(files).flatMap((path) =>
          path.startsWith(folder) ? [[`${target}/${path.slice(folder.length)}`, path] as [string, string]] : [],
        )
      }),
  )
}

/**
 * Notes what a lab does differently, and why nginx would not start. Returns the ports on which it listens. `embedded`: for a
 * file that is a block of text in another, the line before its first.
 */
export function readNginx(
  service: Field,
  { image = '', command, volumes, given, files }: Container,
  environment: Record<string, string>,
  cwd: string,
  embedded: ReadonlyMap<string, Place> = new Map(),
): number[] {
  const mounted = mountedFiles(volumes, files)
  const texts = new Map([
    ...imageFiles(
      image,
      volumes.flatMap(({ name, target, file }) => (name.startsWith('./') && !file ? [target] : [])),
    ),
    ...Object.entries(given),
    ...[...mounted].map(([path, name]): [string, string] => [path, getFileText(files, name) ?? '']),
  ])
  const start = runEntryPoint(texts, command, environment, cwd)
  if (start.skipped.length > 0)
    note(
      service,
      `nginx starts without ${formatCodeList([...new Set(start.skipped)])} of its start script, because a lab has no shell there. Only envsubst, export, cp, mv and rm count, outside loops and conditions`,
    )
  const noteAt = ({ file, line }: Place, message: string, isFatal = false): void => {
    const name = mounted.get(start.sources.get(file) ?? file)
    const outer = embedded.get(start.sources.get(file) ?? file)
    if (!outer && name === undefined) return note(service, `${file}:${line}: ${message}`)
    const text = `${outer?.file ?? name}:${(outer?.line ?? 0) + line}: ${message}`
    service.problems.notes.add(text)
    if (isFatal) service.problems.fatalNotes.add(text)
  }
  try {
    const { config, remarks } = readConfig(start.texts, start.main)
    for (const { place, message } of remarks) noteAt(place, message)
    return config.servers.flatMap(({ listens }) => listens.map(({ port }) => port))
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    const help = error.meant
      ? `Did you mean \`${error.meant}\`?`
      : 'Correct this line, or send requests to the services directly'
    noteAt(error.place, `nginx does not start: ${error.message}. ${help}`, true)
    return []
  }
}
