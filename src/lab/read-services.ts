import { getServerSystem, type Lab, type LabService, type SourceProblem } from '../contract/lab.ts'
import { describeOmitted, dropOmittedDependencies, withoutOmitted } from './compose/omitted-services.ts'
import { withSharedImages } from './compose/shared-images.ts'
import { addLinkAliases } from './compose/hostnames.ts'
import { buildDefaultCompose } from './compose/default-compose.ts'
import { checkAcrossServices } from './compose/cross-service-checks.ts'
import { joinClusters } from './images/kafka-cluster.ts'
import { serverSettingNotes } from './images/server-settings.ts'
import { migrationsNotes } from './compose/migrations.ts'
import { loadModel } from './compose/load-files.ts'
import { readCards } from './models/cards.ts'
import { getParentFolder } from './paths.ts'
import { formatCodeList, createProblems, type Problems } from './problems.ts'
import { chooseServices, dropInactiveServices, getServiceName } from './compose/profiles.ts'
import { unreadNotes } from './yaml/unread.ts'
import { asFlag, asMap, asText, knownFields, note, ownFields, reportField, type Field } from './yaml/fields.ts'
import { readStore } from './compose/secrets.ts'
import { readSam, findSamTemplate } from './sam/lab.ts'
import { diagnoseMissingFunction } from './sam/missing-function.ts'
import { readService, type ReadService } from './compose/service.ts'
import {
  COMPOSE_FILES,
  findComposeFile,
  listMergedComposeFiles,
  hasLabFile,
  readVariables,
  type LabFiles,
} from './compose/compose-files.ts'
import { readTopVolumes } from './compose/volumes.ts'

export interface LabReading {
  /** null if there is any problem. A partly read lab would fail later, in a less obvious place. */
  lab: Lab | null
  problems: SourceProblem[]
  builds?: Problems['builds']
  fatalNotes?: Problems['fatalNotes']
}

const EXAMPLE = '{orders: {build: ./orders, command: uvicorn main:app --host 0.0.0.0 --port 8001}}'

/** Whether a folder has anything to run besides a cluster. */
export const hasServices = (files: LabFiles): boolean =>
  findComposeFile(files) !== null ||
  findSamTemplate(files, 'root') !== null ||
  buildDefaultCompose(files, '') !== null ||
  findSamTemplate(files, 'below') !== null

export const withoutPartial = ({ lab, problems }: LabReading): LabReading => ({
  lab: problems.length > 0 ? null : lab,
  problems,
})

/**
 * Reads as much of a lab without a cluster as its problems allow. This is apart from read-lab.ts so that the page can
 * load it without the reader of manifests.
 */
export function readServices(files: LabFiles, composePath = findComposeFile(files) ?? COMPOSE_FILES[0]!): LabReading {
  const problems = createProblems(composePath)
  const lab = hasLabFile(files, composePath)
    ? readCompose(files, composePath, problems)
    : (readTemplateOf(files, 'root', problems) ?? readAlone(files, composePath, problems))
  if (lab) describeModels(lab, files)
  const ordered = problems.list.sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line)
  const { builds, fatalNotes } = problems
  return { lab, problems: ordered.map((one) => explained(one, problems)), builds, fatalNotes }
}

/** An unset variable is the likely cause of a problem on its line. */
function explained(problem: SourceProblem, { warnings }: Problems): SourceProblem {
  const cause = warnings.find(({ file, line }) => file === problem.file && line === problem.line)
  return cause ? { ...problem, message: `${problem.message}: ${cause.message}`, help: cause.help } : problem
}

/** One note for each warning, at the first place where it applies. Services that do not start have none. */
function warningNotes({ warnings }: Problems, omitted: readonly Field[]): string[] {
  return warnings
    .filter(({ key }) => !omitted.some((service) => key.startsWith(`${service.key}.`)))
    .filter(({ message }, i, all) => all.findIndex((other) => other.message === message) === i)
    .map(({ file, line, message, help }) => `${file}:${line}: ${message}. ${help}`)
}

export function describeModels(lab: Lab, files: LabFiles): void {
  const { cards, notes } = readCards(files)
  if (cards.length > 0) lab.models = cards
  if (notes.length > 0) lab.notes = [...(lab.notes ?? []), ...notes]
}

/** Reads a folder with a SAM template and no Compose file. null if there is no template. */
function readTemplateOf(files: LabFiles, where: 'root' | 'below', problems: Problems): Lab | null {
  const path = findSamTemplate(files, where)
  if (path === null) return null
  const own = createProblems(path, problems.list)
  const read = readSam(files, path, own)
  checkAcrossServices(read, new Set(), new Set(), own)
  return {
    name: 'lab',
    services: read.map(({ service }) => service),
    ...(own.notes.size > 0 ? { notes: [...own.notes] } : {}),
  }
}

/** Reads a folder without a Compose file as a lab with one service, from its Dockerfile or program. */
function readAlone(files: LabFiles, composePath: string, problems: Problems): Lab | null {
  const alone = buildDefaultCompose(files, getParentFolder(composePath))
  if (alone === null) return readTemplateOf(files, 'below', problems) ?? missing(files, problems)
  const lab = readCompose({ ...files, [composePath]: alone.compose }, composePath, problems)
  const note = `There is no ${composePath}: ${alone.what}`
  return lab && { ...lab, notes: [note, ...(lab.notes ?? [])], discoveryNotes: [note, ...(lab.discoveryNotes ?? [])] }
}

function missing(files: LabFiles, problems: Problems): null {
  const template = diagnoseMissingFunction(files)
  if (template) {
    problems.list.push(template)
    return null
  }
  problems.add(
    { line: 1 },
    '',
    `there is no ${problems.file}`,
    `A lab is described by a Compose file: add ${problems.file} with services: ${EXAMPLE}`,
  )
  return null
}

function readCompose(files: LabFiles, composePath: string, problems: Problems): Lab | null {
  const base = getParentFolder(composePath)
  const dotEnv = readVariables(files, base, problems)
  const tree = loadModel(listMergedComposeFiles(files, composePath, base, dotEnv, problems), {
    files,
    problems,
    variables: dotEnv,
    base,
    open: [],
  })
  if (!tree) return null
  const top: Field = { key: '', line: tree.line, from: tree.from, value: tree, problems }
  if (tree.kind !== 'map') {
    return reportField(top, 'a Compose file must be a map with the key `services`', `For example: services: ${EXAMPLE}`)
  }
  const fields = knownFields(tree, '', '', problems)
  const nameField = fields.get('name')
  const name = nameField && readName(nameField)
  const services = fields.get('services')
  if (!services) return reportField(top, 'the file has no `services`', `For example: services: ${EXAMPLE}`)
  const stores = {
    secrets: readStore(fields.get('secrets'), 'secrets', files, dotEnv),
    configs: readStore(fields.get('configs'), 'configs', files, dotEnv),
  }
  const { chosen, left } = chooseServices(withSharedImages(ownFields(services, '`services`', EXAMPLE)), dotEnv)
  const { kept, tools, fronts } = withoutOmitted(chosen, { files, dotEnv, stores })
  const read = kept.flatMap((field) => readService(field, { files, dotEnv, stores }) ?? [])
  if (services.value.kind === 'map' && services.value.entries.size === 0) {
    reportField(services, 'there are no services', `For example: ${EXAMPLE}`)
  }
  const networks = readTopNetworks(fields.get('networks'))
  dropOmittedDependencies([...tools, ...fronts], read, problems)
  addLinkAliases(read)
  dropInactiveServices([...left, ...tools, ...fronts], read, problems)
  const functions = base === '' ? readFunctions(files, read, problems) : []
  read.push(...functions)
  joinClusters(read, problems)
  checkAcrossServices(read, networks.names, readTopVolumes(fields.get('volumes')), problems)
  const discoveryNotes = getParentFolder(composePath) === '' ? [] : [`${composePath} is this project's Compose file`]
  const notes = [
    ...discoveryNotes,
    ...notesOf(composePath, problems, { left, tools, fronts }),
    ...warningNotes(problems, [...left, ...tools, ...fronts]),
    ...problems.notes,
    ...unreadNotes(problems),
    ...serverSettingNotes(read.map(({ service }) => service)),
    ...migrationsNotes(
      read.map(({ service }) => service),
      files,
    ),
  ]
  return {
    name: name ?? 'lab',
    services: read.map(({ service }) => ({
      ...service,
      ...(service.networks.every((network) => networks.internal.has(network)) ? { isolated: true as const } : {}),
    })),
    ...(notes.length > 0 ? { notes } : {}),
    ...(tools.length + fronts.length > 0 ? { omitted: describeOmitted([...tools, ...fronts]) } : {}),
    ...(discoveryNotes.length > 0 ? { discoveryNotes } : {}),
  }
}

/**
 * The functions of the template beside a Compose file. One that cannot be read does not stop the lab, which runs
 * without it as Docker would.
 */
function readFunctions(files: LabFiles, services: readonly ReadService[], { notes }: Problems): ReadService[] {
  const path = findSamTemplate(files, 'root')
  if (path === null) return []
  const own = createProblems(path)
  const read = readSam(
    files,
    path,
    own,
    services.flatMap(({ service }) => service.published.map(({ host }) => host)),
  )
  const shared = sharedAws(services, read)
  const taken = read.filter(({ service }) =>
    services.some(
      (other) =>
        other.service.name.toLowerCase() === service.name.toLowerCase() &&
        !(service === shared?.added && other.service === shared.known),
    ),
  )
  for (const { service, place } of taken)
    own.add(
      place,
      `Resources.${service.name}`,
      `the Compose file has a service \`${service.name}\` as well`,
      'Give one of them another name.',
    )
  for (const note of own.notes) notes.add(note)
  for (const { file, line, message, help } of own.list)
    notes.add(`${file}:${line}: ${message}, so its functions are left out. ${help}`)
  if (own.list.length > 0) return []
  if (shared) joinAws(shared)
  return read.filter(({ service }) => service !== shared?.added)
}

interface SharedAws {
  known: LabService
  added: LabService
}

/** The AWS of a Compose file and that of the template, if one can stand for both. */
function sharedAws(services: readonly ReadService[], read: readonly ReadService[]): SharedAws | null {
  const [known, added] = [services, read].map(
    (all) => all.find(({ service }) => getServerSystem(service) === 'aws')?.service,
  )
  return known?.aws && added?.aws && known.aws.port === added.aws.port ? { known, added } : null
}

/**
 * A Compose file with an AWS of its own keeps it: that gets what the template declares, under the name that functions
 * know.
 */
function joinAws({ known, added }: SharedAws): void {
  known.aws = { ...known.aws!, calls: [...(known.aws!.calls ?? []), ...(added.aws!.calls ?? [])] }
  if (known.name !== added.name) known.aliases = [...(known.aliases ?? []), { name: added.name }]
}

/** Notes for the author of the file, in a line each. */
function notesOf(
  file: string,
  { leftOut }: Problems,
  { left, tools, fronts }: { left: readonly Field[]; tools: readonly Field[]; fronts: readonly Field[] },
): string[] {
  const without = (services: readonly Field[], because: string): string[] =>
    services.length > 0
      ? [
          `${file}: ${formatCodeList(services.map(getServiceName))} ${services.length === 1 ? 'is' : 'are'} left out, because ${because}`,
        ]
      : []
  return [
    ...(leftOut.size > 0
      ? [`${file}: ${formatCodeList([...leftOut].sort())} ${leftOut.size === 1 ? 'has' : 'have'} no effect in a lab`]
      : []),
    ...without(
      left,
      `${left.length === 1 ? 'its' : 'their'} profile is not active; set COMPOSE_PROFILES in .env to choose profiles`,
    ),
    ...without(tools, 'a lab has panels for what other services contain'),
    ...without(fronts, 'a lab runs services in Python. Send requests to them directly'),
  ]
}

function readName(field: Field): string | null {
  const name = asText(field, 'orders-and-payments')
  if (name === null || /^[a-z0-9][a-z0-9_-]*$/.test(name)) return name
  return reportField(
    field,
    `"${name}" cannot be a project name`,
    'Use lower-case letters, digits, - and _, such as orders-and-payments.',
  )
}

function readTopNetworks(field: Field | undefined): { names: Set<string>; internal: Set<string> } {
  if (!field) return { names: new Set(), internal: new Set() }
  const internal = new Set<string>()
  const networks = ownFields(field, '`networks`', '{front: {}}')
  for (const network of networks) {
    if (network.value.kind === 'scalar' && network.value.value === null) continue
    const map = asMap(network, '{}')
    const inside = map && knownFields(map, network.key, 'networks.*', network.problems)
    const [driver, closed] = [inside?.get('driver'), inside?.get('internal')]
    if (closed && asFlag(closed)) internal.add(network.key.slice('networks.'.length))
    if (driver && asText(driver, 'bridge') !== 'bridge') note(driver, 'every network of a lab is a bridge network')
  }
  return { names: new Set(networks.map((n) => n.key.slice('networks.'.length))), internal }
}
