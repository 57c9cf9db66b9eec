import { getCopyRules } from '../../contract/container.ts'
import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import type { DeclaredPackages } from '../packages/declared-packages.ts'
import { evaluateMarker } from '../packages/markers.ts'
import { normalisePackageName, readRequirement } from '../packages/requirement.ts'
import { readServiceRequirements } from '../packages/service-requirements.ts'
import { readLab } from '../read-lab.ts'
import { addToList } from './packages.ts'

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
  if (!evaluateMarker(requirement.marker)) throw new Error(`\`${requirement.marker}\` is false in the sandbox.`)
  const { asked, unread } = declaredNow(service, files)
  const listed = asked.find(({ name }) => name === requirement.name)
  if (listed)
    throw new Error(`${listed.place.file}:${listed.place.line} already requires ${listed.name}. Edit that line.`)
  const broken = unread.find(({ isSyntaxError }) => isSyntaxError)
  if (broken) throw new Error(`${broken.place.file}:${broken.place.line}: ${broken.message}. Fix that first.`)

  const { name, extras, specifier, marker } = requirement
  // The text goes between double quotes in TOML and in a Dockerfile.
  const condition = marker === '' ? '' : `; ${marker.replaceAll('"', "'")}`
  const written = `${name}${extras.length === 0 ? '' : `[${extras.join()}]`}${specifier}${condition}`
  const folder = service.context.replace(/^\.?\/+|^\.$|\/+$/g, '')
  const usual = [folder, getCopyRules(service)[0]?.from ?? ''].flatMap((one) =>
    ['requirements.txt', 'pyproject.toml', 'Pipfile'].map((name) => (one === '' ? name : `${one}/${name}`)),
  )
  const places = [...usual.map((file) => ({ file, line: 1 })), ...asked.map(({ place }) => place)]
  const edits = [
    ...places.flatMap(({ file, line }) => {
      const edited = Object.hasOwn(files, file) ? addToList(file, line, decodeFile(files[file]!), written) : null
      return edited === null ? [] : [{ [file]: edited }]
    }),
    ...(Object.hasOwn(files, usual[0]!) ? [] : [{ [usual[0]!]: firstList(files, folder, written, builtIn) }]),
  ]
  // The right edit is the one after which the service asks for the package, and still for everything else.
  const edit = edits.find((one) => {
    const names = new Set(declaredNow(service, { ...files, ...one }).asked.map((listed) => listed.name))
    return [requirement, ...asked].every((wanted) => names.has(wanted.name))
  })
  if (edit) return edit
  const place = asked[0]?.place ?? service.installs?.[0]
  const where = place ? `${place.file}:${place.line}` : usual[0]
  throw new Error(
    `${service.name} gets its packages from ${where}, which cannot be edited from here. Add ${text} there${asked.some(({ hashes }) => hashes) ? ', with its hash' : ''}.`,
  )
}

/** Reads the lab again, because an edit of a Dockerfile changes the service. */
const declaredNow = (service: LabService, files: Files): DeclaredPackages =>
  readServiceRequirements(readLab(files).lab?.services.find(({ name }) => name === service.name) ?? service, files)

/** A new list also names the sandbox's packages that the code imports, because Docker installs only what is listed. */
function firstList(files: Files, folder: string, text: string, builtIn: ReadonlySet<string>): string {
  const imported = Object.entries(files)
    .filter(([path]) => path.endsWith('.py') && (folder === '' || path.startsWith(`${folder}/`)))
    .flatMap(([, file]) =>
      [...decodeFile(file).matchAll(/^(?:import|from) (\w+)/gm)].map(([, name]) => normalisePackageName(name!)),
    )
    .filter((name) => builtIn.has(name) && name !== readRequirement(text)!.name)
  return [...new Set(imported.sort()), text].map((line) => `${line}\n`).join('')
}
