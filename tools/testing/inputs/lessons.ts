import { findReachable } from '../../../src/node/system/imports.ts'
import type { Place, ProjectFiles } from './project-files.ts'

/**
 * The servers' folders, and what a lab's files contain if it has one of them. tests/tools/lesson-servers.test.ts
 * compares this with the labs of all lessons. A server without a row counts for every lesson.
 */
const SERVERS: Record<Place, RegExp> = {
  'src/servers/brokers/kafka/': /kafka|redpanda/i,
  'src/servers/brokers/nats/': /\bnats\b/i,
  'src/servers/brokers/rabbitmq/': /rabbitmq/i,
  'src/servers/brokers/redis/': /\bredis|valkey/i,
  'src/servers/brokers/zookeeper/': /zookeeper/i,
  'src/servers/cloud/': /AWS::|localstack|motoserver|azur|functions.framework|\/lambda\/|awslambdaric/i,
  'src/servers/kubernetes/': /apiVersion/,
  'src/servers/mailpit/': /mailpit|mailhog|mailcatcher/i,
  'src/servers/models/': /tensorflow|triton|mlserver/i,
  'src/servers/nginx/': /nginx|kind: Ingress/i,
  'src/servers/observability/': /prom\/|jaeger|grafana|otel\/|\bk6\b/i,
  'src/servers/postgres/': /postgres|pgvector/i,
}

/** Returns the folder of the server that a file belongs to, if any. */
export const serverOf = (file: string): Place | undefined =>
  file.startsWith('src/servers/') ? Object.keys(SERVERS).find((folder) => file.startsWith(folder)) : undefined

/** What the lessons are made from, and which of them a test names. */
export class Lessons {
  readonly ids: string[]
  /** The files that say what the course consists of. */
  readonly outline: string[]
  readonly #project: ProjectFiles
  readonly #folders = new Map<string, Place[]>()
  readonly #servers = new Map<string, Set<Place>>()

  constructor(project: ProjectFiles) {
    this.#project = project
    this.ids = project.in('lessons/').flatMap((file) => /^lessons\/([^/]+\/[^/]+)\/lesson\.md$/.exec(file)?.[1] ?? [])
    this.outline = project
      .in('lessons/')
      .filter((file) => /^lessons\/((course|[^/]+\/module)\.yaml|[^/]+\.json)$/.test(file))
  }

  /** The lessons whose folder names occur in a script, and those of any part that it names as a whole. */
  namedIn(code: string): string[] {
    const names = new Set(code.match(/(?<![\w-])\d\d-[a-z][\w-]*(?![\w-]|\/\d\d-)/g))
    // A course chooses them without their numbers, as in faultline/timeouts.
    const stems = new Set(code.match(/(?<=\bfaultline\/)[a-z][\w-]*/g))
    return this.ids.filter((id) => id.split('/').some((name) => names.has(name) || stems.has(name.slice(3))))
  }

  /** The folders of the servers that a lesson's lab can have: with any of its solutions, steps, mutants or tasks. */
  serversOf(id: string): Set<Place> {
    if (!this.#servers.has(id)) {
      const files = this.foldersOf(id).flatMap((folder) => this.#project.in(folder))
      const text = files
        .flatMap((file) => (/\.(md|onnx|png|jsonl)$/.test(file) ? [] : this.#project.read(file)))
        .join('\n')
      this.#servers.set(id, new Set(Object.keys(SERVERS).filter((folder) => SERVERS[folder]!.test(text))))
    }
    return this.#servers.get(id)!
  }

  /** A lesson's own folder, those of the lessons that it continues or was split from, and their templates. */
  foldersOf(id: string): Place[] {
    const basesOf = (folder: Place): Place[] => {
      const text = this.#project.has(`${folder}lesson.md`) ? this.#project.read(`${folder}lesson.md`) : ''
      return [...text.matchAll(/^(template|continues|splitFrom): *['"]?([\w/-]+)/gm)].map(
        ([, key, name]) => `${key === 'template' ? 'sandbox-templates' : 'lessons'}/${name}/`,
      )
    }
    if (!this.#folders.has(id)) this.#folders.set(id, [...findReachable([`lessons/${id}/`], basesOf)])
    return this.#folders.get(id)!
  }
}

/** An entry of a table in a test, such as a lesson's walk, with the lines that are indented below it. */
const ENTRY = /^ {2}'(\d\d-[\w-]+\/\d\d-[\w-]+)':.*\n(?: {3,}.*\n)*(?: {2}[\]})].*\n)?/gm

/** Returns a script without what its tables say about other lessons. */
export const onlyFor = (id: string, source: string): string =>
  source.replace(ENTRY, (entry, lesson) => (lesson === id ? entry : ''))
