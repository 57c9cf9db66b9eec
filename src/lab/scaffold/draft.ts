import { getFileText, type Files } from '../../contract/files.ts'
import type { LabService } from '../../contract/lab.ts'
import type { AddNote, AddRefusal } from '../../contract/scaffold.ts'
import { COMPOSE_FILES, findComposeFile, listMergedComposeFiles, readVariables } from '../compose/compose-files.ts'
import { buildDefaultCompose } from '../compose/default-compose.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { createProblems } from '../problems.ts'
import { hasLab, readLab } from '../read-lab.ts'
import { addService } from './edit/compose.ts'
import { keysAt } from './edit/yaml.ts'

export class Refused extends Error {
  readonly refusal: AddRefusal

  constructor(refusal: AddRefusal) {
    super(refusal.problem)
    this.refusal = refusal
  }
}

/** Names that a lab or an exported project uses itself, and words that YAML does not read as text. */
const RESERVED = 'client checks faultline localhost tap toxiproxy true false null yes no on off y n'.split(' ')

/** Returns `wanted`, or else the first of `wanted2`, `wanted3` and so on that is free. */
export function freeName(wanted: string, isTaken: (name: string) => boolean): string {
  let name = wanted
  for (let number = 2; isTaken(name); number++) name = `${wanted}${number}`
  return name
}

/** A project's files while a recipe changes them. Throws `Refused` if they do not describe a lab. */
export class Draft {
  readonly files: Files
  readonly composePath: string
  readonly notes: AddNote[] = []
  /** As last read: `reread` brings them up to date. */
  services: readonly LabService[] = []

  constructor(files: Readonly<Files>) {
    this.files = { ...files }
    const found = findComposeFile(files)
    this.composePath = found ?? COMPOSE_FILES[0]!
    if (hasLab(files)) this.services = this.#read('Fix this first:')
    if (found === null) this.files[this.composePath] = buildDefaultCompose(files, '')?.compose ?? 'services:\n'
  }

  reread(): void {
    this.services = this.#read('This addition would stop the project from running, so nothing was changed.')
  }

  #read(consequence: string): LabService[] {
    const { lab, problems } = readLab(this.files)
    if (lab !== null) return lab.services
    const lines = problems.slice(0, 3).map(({ file, line, message, help }) => `${file}:${line}: ${message}. ${help}`)
    const { file, line } = problems[0]!
    throw new Refused({ problem: [consequence, ...lines].join('\n'), place: { file, line } })
  }

  service(name: string): LabService {
    const service = this.services.find((one) => one.name === name)
    if (service === undefined) throw new Refused({ problem: `The project has no service \`${name}\`.` })
    return service
  }

  text(path: string): string {
    return getFileText(this.files, path) ?? ''
  }

  /** Whether a file or a folder has this path. Case is ignored, as on the disks of Windows and macOS. */
  has(path: string): boolean {
    return Object.keys(this.files).some((other) => `${other}/`.toLowerCase().startsWith(`${path}/`.toLowerCase()))
  }

  /** The project path of something that the Compose file calls `./path`. */
  beside(path: string): string {
    return resolvePath(getParentFolder(this.composePath), path)!
  }

  note(text: string, code?: string): void {
    if (!this.notes.some((note) => note.text === text && note.code === code))
      this.notes.push(code === undefined ? { text } : { text, code })
  }

  /** Why a new service cannot have this name; '' if it can. */
  nameProblem(name: string): string {
    if (!/^[a-z]([a-z0-9-]{0,28}[a-z0-9])?$/.test(name))
      return 'Use up to 30 lower-case letters, digits and hyphens, starting with a letter, such as `order-history`.'
    if (RESERVED.includes(name)) return `The name \`${name}\` is reserved. Choose another one.`
    const hosts = [
      ...this.#composeFiles().flatMap((path) => keysAt(this.text(path), ['services'])),
      ...this.services.flatMap((service) => [service.name, ...(service.aliases ?? []).map((alias) => alias.name)]),
    ]
    if (hosts.some((host) => host.toLowerCase() === name)) return `There is already a service named \`${name}\`.`
    return this.has(this.beside(name)) ? `There is already a folder or file named \`${name}\`.` : ''
  }

  freeServiceName(wanted: string): string {
    return freeName(wanted, (name) => this.nameProblem(name) !== '')
  }

  /** The first port from `wanted` on that no Compose file mentions. Docker may start more services than a lab. */
  freePort(wanted: number): number {
    const written = this.#composeFiles().flatMap((path) => this.text(path).match(/\d+/g) ?? [])
    const taken = [...written.map(Number), ...this.services.flatMap(({ published }) => published.map((p) => p.host))]
    let port = wanted
    while (taken.includes(port)) port++
    return port
  }

  /** Adds a service, on the networks of the services that it will talk to. */
  addService(name: string, yaml: string, peers: readonly string[], comment = ''): void {
    const networks = [...new Set(peers.flatMap((peer) => this.service(peer).networks))]
    const joined = networks.some((network) => network !== 'default') ? `\nnetworks: ${JSON.stringify(networks)}` : ''
    this.edit(this.composePath, (text) => addService(text, name, yaml + joined, comment))
  }

  edit(path: string, change: (text: string) => string): void {
    this.files[path] = change(this.text(path))
  }

  /** Changes the Compose file that defines a service. */
  editService(name: string, change: (text: string) => string): void {
    const path = this.#composeFiles().find((file) => keysAt(this.text(file), ['services']).includes(name))
    if (path === undefined) {
      const problem = `\`${name}\` is defined in an included file, which cannot be edited automatically.`
      throw new Refused({ problem: `${problem} Move it to ${this.composePath}, or connect another service.` })
    }
    this.edit(path, change)
  }

  #composeFiles(): string[] {
    const [base, problems] = [getParentFolder(this.composePath), createProblems(this.composePath)]
    return listMergedComposeFiles(
      this.files,
      this.composePath,
      base,
      readVariables(this.files, base, problems),
      problems,
    )
  }
}
