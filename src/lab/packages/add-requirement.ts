import { copiesOf } from '../../contract/container.ts'
import type { Files } from '../../contract/files.ts'
import { PACKAGE_LIST, type LabService } from '../../contract/lab.ts'
import { decoded } from './decode.ts'
import { isMeant } from './markers.ts'
import { normalised, readRequirement, type Requirement } from './requirement.ts'
import { declaredBy } from './service-requirements.ts'

/**
 * Adds requirements, as a learner types them, to the list that a service reads. Returns the changed file, or throws an
 * error with a message for the learner. `builtIn`: the names of the sandbox's packages.
 */
export function addRequirements(files: Files, service: LabService, typed: string, builtIn: ReadonlySet<string>): Files {
  const text = typed
    .trim()
    .replaceAll(/\s+/g, ' ')
    .replace(/^(?:pip3? install|uv add|poetry add) /, '')
  const words = readRequirement(text) ? [text] : text.split(/,? /).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'))
  return words.reduce<Files>(
    (edits, word) => ({ ...edits, ...addOne({ ...files, ...edits }, service, word, builtIn) }),
    {},
  )
}

function addOne(files: Files, service: LabService, text: string, builtIn: ReadonlySet<string>): Files {
  const requirement = readRequirement(text)
  if (requirement === null || requirement.url !== '')
    throw new Error('Enter the name of a package, with or without a version: `humanize` or `humanize>=4`.')
  if (!isMeant(requirement.marker)) throw new Error(`\`${requirement.marker}\` is false in the sandbox.`)
  const { asked, unread } = declaredBy(service, files)
  const listed = asked.find(({ name }) => name === requirement.name)
  if (listed)
    throw new Error(`${listed.place.file}:${listed.place.line} already asks for ${listed.name}. Edit that line.`)
  const broken = unread.find(({ message }) => message.startsWith('not valid TOML'))
  if (broken) throw new Error(`${broken.place.file}:${broken.place.line}: ${broken.message}. Correct that first.`)

  const folder = service.context.replace(/^\.?\/+|^\.$|\/+$/g, '')
  const usual = [folder, copiesOf(service)[0]?.from ?? ''].flatMap((one) =>
    ['requirements.txt', 'pyproject.toml', 'Pipfile'].map((name) => (one === '' ? name : `${one}/${name}`)),
  )
  const lists = [...usual, ...asked.map(({ place }) => place.file)].filter((path) => PACKAGE_LIST.test(path))
  const edits = [
    ...lists
      .filter((path) => Object.hasOwn(files, path))
      .flatMap((path) =>
        versionsOf(path, decoded(files[path]!), text, requirement).map((edited) => ({ [path]: edited })),
      ),
    ...(Object.hasOwn(files, usual[0]!) ? [] : [{ [usual[0]!]: firstList(files, folder, text, builtIn) }]),
  ]
  // The right edit is the one after which the service asks for the package, and still for everything else.
  const edit = edits.find((one) => {
    const names = new Set(declaredBy(service, { ...files, ...one }).asked.map(({ name }) => name))
    return [requirement, ...asked].every(({ name }) => names.has(name))
  })
  if (edit) return edit
  const place = asked[0]?.place ?? service.installs?.[0]
  const where = place ? `${place.file}:${place.line}` : usual[0]
  throw new Error(`${service.name} gets its packages from ${where}, which this field cannot edit. Add ${text} there.`)
}

/** A new list also names the sandbox's packages that the code imports, because Docker installs only what is listed. */
function firstList(files: Files, folder: string, text: string, builtIn: ReadonlySet<string>): string {
  const imported = Object.entries(files)
    .filter(([path]) => path.endsWith('.py') && (folder === '' || path.startsWith(`${folder}/`)))
    .flatMap(([, file]) => [...decoded(file).matchAll(/^(?:import|from) (\w+)/gm)].map(([, name]) => normalised(name!)))
    .filter((name) => builtIn.has(name) && name !== readRequirement(text)!.name)
  return [...new Set(imported.sort()), text].map((line) => `${line}\n`).join('')
}

/** The ways in which a list might take the requirement. Each keeps the list's comments, layout and line endings. */
function versionsOf(path: string, list: string, text: string, { name, extras, specifier }: Requirement): string[] {
  const eol = list.includes('\r\n') ? '\r\n' : '\n'
  if (path.endsWith('.txt')) return [`${list}${list === '' || list.endsWith('\n') ? '' : eol}${text}${eol}`]
  const version = JSON.stringify(specifier || '*')
  const entry = `${name} = ${extras.length === 0 ? version : `{ version = ${version}, extras = ${JSON.stringify(extras)} }`}`
  const item = JSON.stringify(text)
  const below = (table: string, line: string): string =>
    list.replace(new RegExp(String.raw`^[ \t]*\[${table}\][^\r\n]*`, 'm'), (head) => `${head}${eol}${line}`)
  return [
    ...[...list.matchAll(/^[ \t]*dependencies[ \t]*=[ \t]*\[/gm)].map(({ index, 0: opening }) =>
      withItem(list, index + opening.length, item, eol),
    ),
    below(String.raw`tool\.poetry\.dependencies`, entry),
    below('packages', entry),
    below('project', `dependencies = [${item}]`),
  ]
}

/** Appends an item to the TOML array whose content begins at `start`. */
function withItem(list: string, start: number, item: string, eol: string): string {
  const token = /\s*(?:#[^\r\n]*|("(?:[^"\\\n]|\\.)*"|'[^'\n]*'|,))/y
  let last = { text: '', end: start }
  let lastItem = start
  token.lastIndex = start
  for (let found = token.exec(list); found; found = token.exec(list)) {
    if (found[1] !== undefined) last = { text: found[1], end: token.lastIndex }
    if (found[1] !== undefined && found[1] !== ',') lastItem = token.lastIndex - found[1].length
  }
  const before = `${list.slice(0, last.end)}${last.text === '' || last.text === ',' ? '' : ','}`
  const after = list.slice(last.end)
  const restOfLine = /^[ \t]*(?:#[^\r\n]*)?(?=\r?\n)/.exec(after)?.[0]
  if (restOfLine === undefined) return `${before}${last.text === '' ? '' : ' '}${item}${after}`
  const indent = /^[ \t]+$/.exec(list.slice(list.lastIndexOf('\n', lastItem - 1) + 1, lastItem))?.[0] ?? '    '
  return `${before}${restOfLine}${eol}${indent}${item},${after.slice(restOfLine.length)}`
}
