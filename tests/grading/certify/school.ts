import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { ResultRow } from '../../../src/grading/certify/results-file.ts'
import { course, lesson } from '../../cli/course.ts'
import { folder } from '../../cli/faultline.ts'

export const AT = 'https://school.example/badges'
export const PASSPHRASE = 'a throwaway passphrase'
export const LOGO =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 46"><path fill="#7a1f2b" ' +
  'd="M0 0h40v24q0 15-20 22Q0 39 0 24z"/>' +
  '<path fill="#fff" d="M8 12q7-1 11 3v16q-4-4-11-3zm24 0q-7-1-11 3v16q4-4 11-3z"/></svg>'

/** A row of results.json: full points in the first lesson, unless `more` says otherwise. */
export const row = (learner: string, more: Partial<ResultRow> = {}): ResultRow => ({
  learner,
  lesson: '01-part/01-hello',
  points: 3,
  pointsMax: 3,
  evidence: 'e'.repeat(64),
  attempts: [{ place: `class/${learner}` }],
  best: { grade: {} },
  ...more,
})

export interface School {
  dir: string
  at(name: string): string
  read(name: string): string
  /** Writes results/results.json. */
  graded(results: ResultRow[], more?: object): void
  /** The path of the badge file in the learner's folder whose name begins with `learner`. */
  badge(learner: string, file?: string): string
  remove(): void
}

/** A folder with a small course, and with the issuer, results and badge in released/. */
export function school(files: Record<string, string> = {}): School {
  const { dir, remove } = folder({
    ...course(lesson()),
    'lessons/course.yaml': 'title: Distributed systems\n',
    ...files,
  })
  cpSync(path.join(import.meta.dirname, 'released'), dir, { recursive: true })
  const at = (name: string): string => path.join(dir, name)
  return {
    dir,
    at,
    remove,
    read: (name) => readFileSync(path.resolve(dir, name), 'utf8'),
    graded: (results, more) =>
      writeFileSync(
        at('results/results.json'),
        JSON.stringify({ format: 'faultline-grades', version: 1, results, ...more }),
      ),
    badge: (learner, file = '01-part.jwt') =>
      at(`out/${readdirSync(at('out')).find((name) => name.startsWith(learner))}/${file}`),
  }
}
