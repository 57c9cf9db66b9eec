import type { Build, Image } from './image.ts'
import { findBuilderImage, readDockerfile } from './dockerfile.ts'
import { listIgnoredFiles } from './dockerignore.ts'
import type { Variables } from '../compose/interpolate.ts'
import { imageProblem } from '../images/supported.ts'
import { resolvePath } from '../paths.ts'
import { createProblems, type Problems } from '../problems.ts'
import { asItems, asText, createField, knownFields, reportField, type Field } from '../yaml/fields.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'

/** An image that is used as it is, but whose program runs in a lab as that of a Dockerfile. */
export const bareBuild = (image: string, problems: Problems): Build => ({
  context: '',
  image: readDockerfile(`FROM ${image}`, '', { args: {}, target: undefined }, problems),
  dockerfile: '',
  ignored: [],
  installs: [],
})

export function readBuild(build: Field, files: LabFiles, dotEnv: Variables): Build {
  const fields =
    build.value.kind === 'map'
      ? knownFields(build.value, build.key, 'services.*.build', build.problems)
      : new Map([['context', build]])
  const written = fields.get('context')
  const context = (written ? readContext(written, files) : build.from.base) ?? ''
  const inline = fields.get('dockerfile_inline')
  const named = fields.get('dockerfile')
  const name = named ? (asText(named, 'Dockerfile') ?? 'Dockerfile') : resolveDockerfileName(files, context)
  const dockerfile = inline ? build.from.file : (resolvePath(context, name) ?? name)
  const text = inline ? asText(inline, 'FROM python:3.14-slim') : readText(files, dockerfile, build.problems)
  const ignored = listIgnoredFiles(files, context, dockerfile, build.problems)
  if (text === null || text === undefined) return { context, image: null, dockerfile, ignored, installs: [] }
  const target = fields.get('target')
  const isIgnored = new Set(ignored)
  const choice = {
    paths: Object.keys(files).filter((path) => !isIgnored.has(path)),
    args: readArgs(fields.get('args'), dotEnv),
    target: target ? (asText(target, 'prod') ?? undefined) : undefined,
  }
  const problems = createProblems(dockerfile, build.problems.list)
  const image = readDockerfile(
    text,
    context,
    choice,
    inline
      ? { ...problems, add: (_place, key, message, help) => build.problems.add(inline, key, message, help) }
      : problems,
  )
  if (image) checkBase(image, dockerfile, build)
  if (image?.base.includes('tiangolo/uwsgi-nginx'))
    build.problems.notes.add(
      `${dockerfile}:${image.line}: gunicorn runs instead of uWSGI and nginx, so uwsgi.ini is not read, and the application has to serve its static files. If it is not \`app\` in main.py, set APP_MODULE=module:name`,
    )
  const installs = (image?.installs ?? []).map((install) => ({ file: dockerfile, ...install }))
  for (const { line, command } of image?.missing ?? []) {
    build.problems.notes.add(`${dockerfile}:${line}: a lab does not run \`${command}\`. ${insteadOfRunning(command)}`)
  }
  for (const { line, base, path } of image?.unbuilt ?? [])
    build.problems.notes.add(
      `${dockerfile}:${line}: a lab runs nothing in ${base}, so ${path} lacks the files that are built there. If the service needs them, build them yourself and copy them from the project`,
    )
  for (const { line, message } of image?.unapplied ?? []) build.problems.notes.add(`${dockerfile}:${line}: ${message}`)
  return { context, image, dockerfile, ignored, installs }
}

function insteadOfRunning(command: string): string {
  if (command.includes('opentelemetry-bootstrap'))
    return 'Name the packages that it would install in requirements.txt, such as opentelemetry-instrumentation-flask'
  if (command.includes('protoc'))
    return 'It runs `python -m grpc_tools.protoc` in the last stage, with plain arguments and wildcards. Write it that way, or keep the generated files in the project'
  const start = 'If the service needs what it makes, write it in front of the program'
  return /["$\\]|: /.test(command)
    ? `${start}, in a script that \`command\` starts`
    : `${start}: command: sh -c "${command} && ..."`
}

/** The usual name, or the same in lower case, which Docker accepts, too. */
export const resolveDockerfileName = (files: LabFiles, folder: string): string =>
  ['Dockerfile', 'dockerfile'].find((name) => hasLabFile(files, resolvePath(folder, name)!)) ?? 'Dockerfile'

/** The image that says what kind of service a Dockerfile makes. */
export const getMainImage = (image: Image): string => findBuilderImage(image) ?? image.base

/** Reports a base image such as node, which does not run Python services. */
function checkBase(image: Image, dockerfile: string, build: Field): void {
  const { line } = image
  const problem = imageProblem(getMainImage(image))
  if (problem?.isOther)
    build.problems.add({ line, from: { file: dockerfile, base: '' } }, build.key, problem.message, problem.help)
}

function readContext(written: Field, files: LabFiles): string | null {
  const text = asText(written, './orders')
  if (text === null) return null
  const path = resolvePath(written.from.base, text)
  if (path === null) {
    return reportField(
      written,
      `${text} is outside the project`,
      text.startsWith('..')
        ? 'Start the lab in the folder above, which contains the whole project. If it does not find this Compose file there, name the file in .env: COMPOSE_FILE=FOLDER/compose.yaml'
        : 'Name a folder beside the Compose file, such as ./orders, or . for all of them.',
    )
  }
  const known = path === '' || Object.keys(files).some((f) => f.startsWith(`${path}/`))
  return known
    ? path
    : reportField(written, `there is no folder ${text}`, `The folders here: ${foldersOf(files).join(', ') || 'none'}.`)
}

const foldersOf = (files: LabFiles): string[] =>
  [
    ...new Set(
      Object.keys(files)
        .filter((f) => f.includes('/'))
        .map((f) => `./${f.split('/')[0]}`),
    ),
  ].sort()

/** Reads `args:` as a map or a list. A name without a value takes it from .env. */
function readArgs(field: Field | undefined, dotEnv: Variables): Variables {
  if (!field) return {}
  if (field.value.kind === 'map') {
    return Object.fromEntries(
      [...field.value.entries].flatMap(([name, entry]) => {
        const isEmpty = entry.value.kind === 'scalar' && entry.value.value === null
        const value = isEmpty
          ? dotEnv[name]
          : entry.value.kind === 'scalar'
            ? String(entry.value.value)
            : asText(createField(field.key, name, entry, field.problems), '"1"')
        return value === undefined || value === null ? [] : [[name, value]]
      }),
    )
  }
  return Object.fromEntries(
    (asItems(field, 'args: {VERSION: "1"}') ?? []).flatMap((item) => {
      const [name = '', ...rest] = (asText(item, 'VERSION=1') ?? '').split('=')
      const value = rest.length > 0 ? rest.join('=') : dotEnv[name]
      return value === undefined ? [] : [[name, value]]
    }),
  )
}
