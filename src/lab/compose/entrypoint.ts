import { getCopyRules, HOME, listMountRules } from '../../contract/container.ts'
import type { CopyRule, LabService, ScriptProgram, Volume } from '../../contract/lab.ts'
import { splitWords } from '../../lib/shell-split.ts'
import type { Image } from '../dockerfile/image.ts'
import { joinContainerPath } from '../paths.ts'
import type { Variables } from './interpolate.ts'
import { asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { formatRemark, readCommand, classifyShellImage, type Container } from '../shell/read-command.ts'
import type { LabFiles } from './compose-files.ts'
import type { SourceLocation } from '../problems.ts'

export const COMMAND_EXAMPLE = 'command: uvicorn main:app --host 0.0.0.0 --port 8001'

/** The program that a service's container starts, its working directory, and the files around it. */
export type Program = Pick<LabService, 'command' | 'programs' | 'shellImage' | 'cwd' | 'copies'>

interface Built {
  context: string
  image: Image | null
  dockerfile: string
  imageName: string | null
  volumes: readonly Volume[]
  isExact: boolean
  /** Set for an image that is not Python's. It has none of the project's files, and starts in its root. */
  pulled?: { entrypoint: string[]; written: Record<string, string> }
}

/** Joins `entrypoint` and `command` as Docker does. If the Compose file has neither, the Dockerfile's apply. */
export function readProgram(
  service: Field,
  fields: Map<string, Field>,
  built: Built,
  environment: Variables,
  files: LabFiles,
): { program: Program; container: Container } {
  const [entrypoint, command, workingDir] = [fields.get('entrypoint'), fields.get('command'), fields.get('working_dir')]
  const { image, context, pulled } = built
  const own = entrypoint && !isEmpty(entrypoint) ? readWords(entrypoint) : null
  // An entrypoint in the Compose file also cancels the image's command.
  const first = own ?? (entrypoint ? [] : ((image ?? pulled)?.entrypoint ?? []))
  const rest = command && !isEmpty(command) ? readWords(command) : entrypoint ? [] : (image?.command ?? [])
  const { base, copies } = pulled
    ? { base: '/', copies: [] }
    : placesOf(image, context, command !== undefined && !built.isExact)
  const cwd = workingDir ? joinContainerPath(base, asText(workingDir, HOME) ?? '.') : base
  const place =
    command ??
    entrypoint ??
    (image && (image.command ?? image.entrypoint)
      ? { line: image.line, from: { file: built.dockerfile, base: context } }
      : service)
  const words = [...first, ...rest]
  const reported = [command, entrypoint].some(
    (field) => field && field.problems.list.some((problem) => problem.key.startsWith(field.key)),
  )
  if (words.length === 0 && !reported) missing(service, command, image)
  const container = {
    files,
    written: (image ?? pulled)?.written ?? {},
    copies: [...(copies ?? getCopyRules({ context })), ...listMountRules(built.volumes)],
    folders: [...(image?.folders ?? []), ...built.volumes.filter(({ file }) => !file).map(({ target }) => target)],
    environment,
    cwd,
    image: classifyShellImage(image?.base ?? built.imageName ?? ''),
  }
  const programs = words.length > 0 && !reported ? readScripts(words, container, place, service) : null
  return {
    container,
    program: {
      command: words,
      ...(programs ? { programs } : {}),
      ...(container.image === 'debian' ? {} : { shellImage: container.image }),
      ...(cwd === HOME ? {} : { cwd }),
      ...(copies ? { copies: [...copies] } : {}),
    },
  }
}

/** Reports what a lab cannot do for a command, and returns the programs of its scripts. */
function readScripts(
  words: string[],
  container: Container,
  place: SourceLocation,
  { key, problems }: Field,
): ScriptProgram[] | null {
  if (/^(\S*\/)?(ba|da|a|z)?sh( -\w+)*$/.test(words.join(' ')))
    problems.add(
      place,
      `${key}.command`,
      'a shell without a command has nothing to run',
      `For example: ${COMMAND_EXAMPLE}`,
    )
  const { programs, remarks } = readCommand(words, container, place)
  for (const remark of remarks) {
    if (remark.kind === 'error') problems.add(remark.place, `${key}.command`, remark.message, remark.help)
    else problems.notes.add(formatRemark(remark, problems))
  }
  return programs
}

function missing(service: Field, command: Field | undefined, image: Image | null): void {
  // An unsupported image is already reported. It would have had a command of its own.
  if (service.problems.list.some(({ key }) => key === `${service.key}.image`)) return
  if (command) reportField(command, 'the command is empty', `For example: ${COMMAND_EXAMPLE}`)
  else
    reportField(
      service,
      'the service has no `command`',
      `${image ? 'Its Dockerfile has no CMD either' : 'There is no Dockerfile with a CMD either'}: write it here, such as ${COMMAND_EXAMPLE}`,
    )
}

const isEmpty = ({ value }: Field): boolean => value.kind === 'scalar' && value.value === null

/**
 * The working directory of a program, and the places of the project's files. If the Compose file has a command, the
 * service sees its whole folder in /app and in the working directory, whatever its Dockerfile omits.
 */
function placesOf(
  image: Image | null,
  context: string,
  hasCommand: boolean,
): { base: string; copies?: readonly CopyRule[] } {
  if (!image) return { base: HOME }
  const base = hasCommand && image.cwd === '/' ? HOME : image.cwd
  if (isPlain(image.copies, context)) return { base }
  const whole = hasCommand ? [...new Set([HOME, base])].map((to) => ({ from: context, to })) : []
  return { base, copies: [...whole, ...image.copies] }
}

/** Whether a Dockerfile copies the whole context to /app, as most do. This equals having no Dockerfile. */
function isPlain(copies: readonly CopyRule[], context: string): boolean {
  const [whole] = copies.filter(({ from, to }) => from === context && to === HOME)
  const [plain] = getCopyRules({ context })
  return (
    whole !== undefined &&
    copies.every(({ from, to, into }) => {
      const inside =
        context === ''
          ? from
          : from.startsWith(`${context}/`)
            ? from.slice(context.length + 1)
            : from === context
              ? ''
              : null
      if (inside === null || plain === undefined) return false
      const folder = inside.slice(0, Math.max(0, inside.lastIndexOf('/')))
      return to === joinContainerPath(HOME, into ? folder : inside) || (inside === '' && to === HOME)
    })
  )
}

export function readWords(field: Field): string[] {
  if (field.value.kind === 'list') {
    return (asItems(field, '["uvicorn", "main:app"]') ?? []).flatMap((item) => {
      if (item.value.kind === 'scalar' && typeof item.value.value === 'string') return [item.value.value]
      reportField(
        item,
        'an entry of a command must be text',
        'Put it in quotes: ["uvicorn", "main:app", "--port", "8001"].',
      )
      return []
    })
  }
  const text = asText(field, COMMAND_EXAMPLE)
  if (text === null) return []
  const { words, error } = splitWords(text)
  if (error)
    reportField(
      field,
      `the command cannot be split into words: ${error}`,
      `Compose runs it without a shell: write sh -c "..." around it, or one program and its arguments: ${COMMAND_EXAMPLE}`,
    )
  return error ? [] : words
}
