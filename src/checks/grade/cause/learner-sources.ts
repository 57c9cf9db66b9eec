import { getCopyRules, listMountRules } from '../../../contract/container.ts'
import { workspacePath } from '../../../contract/copy-sources.ts'
import type { LabEvent } from '../../../contract/events.ts'
import { getFileText } from '../../../contract/files.ts'
import type { Finding } from '../../../contract/grade.ts'
import { hasProgram, type LabService } from '../../../contract/lab.ts'
import type { RunRequest } from '../../../contract/run.ts'
import { findBuildContext } from '../../../lab/kubernetes/image-folders.ts'

/** A line of the workspace. */
export type Line = Finding['code'][number]

const MAX_LINE_LENGTH = 160
/** The most lines of a function's decorators and signature. */
const HEAD = 12
/** The most lines to show of one statement. */
const STATEMENT = 5
const CONFIGURATION = /\.(py|ya?ml|env|toml|ini)$|(^|\/)Dockerfile$/

export const placeText = ({ file, line }: Line): string => `${file}:${line}`

/** The learner's files, and which of their lines the learner has written. */
export class Sources {
  readonly #run: Pick<RunRequest, 'files' | 'lab'>
  readonly #starter: Readonly<Record<string, string>>
  readonly #lines = new Map<string, string[]>()
  readonly #given = new Map<string, Set<string>>()
  readonly #paths = new Map<string, string | null>()
  readonly #services = new Map<string, string>()
  readonly #images = new Map<string, string>()

  constructor(run: Pick<RunRequest, 'files' | 'lab'>, starter: Readonly<Record<string, string>>) {
    this.#run = run
    this.#starter = starter
  }

  /** Learns the services of a run's processes, and the images of its pods. */
  meet(log: readonly LabEvent[]): void {
    for (const event of log) {
      if (event.kind === 'process.start') this.#services.set(event.process, event.service)
      if (event.kind === 'cluster.pod') this.#images.set(event.process, event.image)
    }
  }

  serviceOf(process: string): string {
    return this.#services.get(process) ?? process
  }

  /** Whether a process runs a program of the project, rather than a server such as Kafka. */
  isOwn(process: string): boolean {
    const service = this.#containerOf(this.serviceOf(process), this.#images.get(process))
    return service !== undefined && hasProgram(service)
  }

  /** Whether a process passes requests on to serverless functions. */
  isPlatform(process: string): boolean {
    const service = this.#run.lab.services.find(({ name }) => name === this.serviceOf(process))
    return Boolean(service?.function ?? service?.gateway)
  }

  /** Whether any file differs from the starter's. */
  get isEdited(): boolean {
    const { files } = this.#run
    return Object.entries(files).some(([file, text]) => typeof text === 'string' && text !== this.#starter[file])
  }

  /** The line behind a place in a process's container; undefined if it is in no file of the workspace. */
  at(place: { process: string; file?: string | undefined; line?: number | undefined }): Line | undefined {
    const name = this.serviceOf(place.process)
    const image = this.#images.get(place.process)
    const key = `${name} ${image} ${place.file}`
    if (!this.#paths.has(key)) {
      const service = this.#containerOf(name, image)
      const mounted = listMountRules(service?.volumes)
      const path =
        service &&
        place.file &&
        workspacePath([...getCopyRules(service), ...mounted], place.file, Object.keys(this.#run.files))
      this.#paths.set(key, path || null)
    }
    const file = this.#paths.get(key)
    return file ? this.line(file, place.line ?? 0) : undefined
  }

  line(file: string, line: number): Line | undefined {
    const text = this.#linesOf(file)[line - 1]?.trimEnd()
    if (text === undefined) return undefined
    return { file, line, text: text.length > MAX_LINE_LENGTH ? `${text.slice(0, MAX_LINE_LENGTH - 1)}\u2026` : text }
  }

  /** Whether the starter's file has no such line. */
  isNew({ file, line }: Line): boolean {
    if (!this.#given.has(file)) {
      const lines = Object.hasOwn(this.#starter, file) ? this.#starter[file]!.split('\n') : []
      this.#given.set(file, new Set(lines.map((text) => text.trim())))
    }
    return !this.#given.get(file)!.has(this.#linesOf(file)[line - 1]!.trim())
  }

  /** Whether the starter's version of a file has a text. */
  hadText(file: string, text: string): boolean {
    return Object.hasOwn(this.#starter, file) && this.#starter[file]!.includes(text)
  }

  /** A function's decorators and signature. */
  head(first: Line): Line[] {
    const lines = this.#linesOf(first.file).slice(first.line - 1, first.line + HEAD)
    const count = lines.findIndex((text) => /:\s*(#.*)?$/.test(text)) + 1
    return lines.slice(0, Math.max(count, 1)).map((_, i) => this.line(first.file, first.line + i)!)
  }

  /** A line, and those up to the one that closes its brackets. */
  statement(first: Line): Line[] {
    const lines = [first]
    const count = (brackets: RegExp): number => lines.flatMap(({ text }) => text.match(brackets) ?? []).length
    while (lines.length < STATEMENT && count(/[([{]/g) > count(/[)\]}]/g)) {
      const next = this.line(first.file, first.line + lines.length)
      if (!next) break
      lines.push(next)
    }
    return lines
  }

  /** What the learner has written in the global variables and the classes' fields that these lines name. */
  definitions(lines: readonly Line[]): Line[] {
    const names = new Set(lines.flatMap(({ text }) => text.match(/(?<![.\w])[A-Za-z_]\w*/g) ?? []))
    const folders = new Set(lines.map(({ file }) => file.split('/')[0]))
    const isNamed = (line: Line): boolean => {
      const [block] = /^\s/.test(line.text) ? this.blocksAround(line) : []
      const [, name] = (block ? /^class (\w+)/.exec(block.text) : /^(\w+)/.exec(line.text)) ?? []
      return name !== undefined && names.has(name)
    }
    return this.written((text) => /^\s*\w+(: | = )/.test(text)).filter(
      (line) => line.file.endsWith('.py') && folders.has(line.file.split('/')[0]) && isNamed(line),
    )
  }

  /** The lines of code and configuration that the learner has written, and that pass a test. */
  written(test: (text: string) => boolean): Line[] {
    return Object.keys(this.#run.files)
      .filter((file) => CONFIGURATION.test(file))
      .flatMap((file) =>
        this.#linesOf(file).flatMap((text, i) => (!/^\s*#/.test(text) && test(text) ? [this.line(file, i + 1)!] : [])),
      )
      .filter((line) => this.isNew(line))
  }

  /** The first lines of the blocks around a line, innermost first, up to that of its function. */
  blocksAround({ file, line }: Line): Line[] {
    const lines = this.#linesOf(file)
    const blocks: Line[] = []
    let depth = lines[line - 1]!.search(/\S/)
    for (let at = line - 1; at >= 1 && depth > 0; at--) {
      const text = lines[at - 1]!
      const indent = text.search(/\S/)
      if (indent < 0 || indent >= depth || /^\s*[#)\]}]/.test(text)) continue
      blocks.push(this.line(file, at)!)
      depth = /^\s*(async )?def /.test(text) ? 0 : indent
    }
    return blocks
  }

  /** A pod may run another image than the lab began with, or belong to a Job that was applied later. */
  #containerOf(name: string, image: string | undefined): LabService | undefined {
    const { files, lab } = this.#run
    const declared = lab.services.find((one) => one.name === name)
    const images = lab.cluster?.images ?? []
    const context = image === undefined ? undefined : findBuildContext(files, images, image)
    if (context === undefined || context === declared?.context) return declared
    return images.find((one) => one.context === context)
  }

  #linesOf(file: string): string[] {
    if (!this.#lines.has(file)) this.#lines.set(file, (getFileText(this.#run.files, file) ?? '').split('\n'))
    return this.#lines.get(file)!
  }
}
