import fs from 'node:fs'
import path from 'node:path'
import { findReachable, isScript, listSources } from '../../src/node/system/imports.ts'
import type { Job } from './jobs.ts'

/** What tests use without importing it, and the jobs that do so, by their names. */
const AREAS: [files: RegExp, jobs: RegExp][] = [
  [/^(src\/page\/|public\/|index\.html|tools\/vite\/|tests\/browser\/fixture-site\/)/, /^browser\//],
  [/^python\//, /^(process|parity|runtime|checks|python|workers|lessons)\//],
  [/^lessons\//, /^(lessons\/[^/]+$|course\/|browser\/whole-site)/],
  [/^(docs\/|[^/]+\.md$)/, /manual|package-contents/],
  [/^(bin|tools\/package)\//, /^cli\/installed\//],
  [/^(package(-lock)?\.json|\w+\.config\.ts)$/, /./],
]
const IN_AREA = 4
/** The distance of a job that has only a word in common with a file, and the most that a chain of imports counts. */
const FAR = 12

/** The words of a path, in the singular: src/page/lesson/StepTicks.tsx has page, lesson, step and tick. */
function wordsOf(name: string): string[] {
  const words = name.replace(/^(src|tests)\/|\.[^/]*$/g, '').match(/[A-Z]?[a-z][a-z\d]+/g) ?? []
  return [...new Set(words.map((word) => word.toLowerCase().replace(/s$/, '')))]
}

/** Returns the number of steps that lead from `start` to each file. */
function stepsFrom(start: string, next: (file: string) => string[]): Map<string, number> {
  const steps = new Map([[start, 0]])
  for (const [file, count] of steps) for (const other of next(file)) if (!steps.has(other)) steps.set(other, count + 1)
  return steps
}

/**
 * Returns a function that tells how far each of the jobs is from a file: 0 for its own test file or lesson, and
 * Infinity if they seem unrelated. It is an estimate, which docs/contributing/TESTING.md explains.
 */
export function measureDistances(root: string, jobs: Job[]): (file: string) => number[] {
  const read = (file: string): string =>
    fs.existsSync(path.join(root, file)) ? fs.readFileSync(path.join(root, file), 'utf8') : ''
  const importers = new Map(jobs.map(({ file }): [string, string[]] => [file, []]))
  for (const file of importers.keys())
    for (const source of isScript(file) ? listSources(file, read(file)) : [])
      importers.set(source, [...(importers.get(source) ?? []), file])
  const basesOf = (folder: string): string[] =>
    [...read(`${folder}lesson.md`).matchAll(/^(template|continues): *['"]?([\w/-]+)/gm)].map(
      ([, key, name]) => `${key === 'template' ? 'sandbox-templates' : 'lessons'}/${name}/`,
    )
  const subjects = jobs.map((job) => ({
    job,
    words: wordsOf(job.name),
    // Its lesson, then those that this continues, and their template.
    folders: job.lesson ? [...findReachable([`lessons/${job.lesson}/`], basesOf)] : [],
  }))

  return (file) => {
    const steps = stepsFrom(file, (one) => importers.get(one) ?? [])
    const areas = AREAS.filter(([files]) => files.test(file))
    const own = wordsOf(file)
    return subjects.map(({ job, words, folders }) => {
      const folder = folders.findIndex((one) => file.startsWith(one))
      if (folder !== -1) return Math.min(folder, 1)
      const shared = own.filter((word) => words.includes(word)).length
      const distance = Math.min(
        steps.get(job.file) ?? Infinity,
        areas.some(([, names]) => names.test(job.name)) ? IN_AREA : Infinity,
        shared > 0 || steps.has(job.file) ? FAR : Infinity,
      )
      // The batches of a file are much alike, so the first lesson of each part stands for the others.
      const isRepetition = job.batch !== undefined && !job.lesson?.includes('/01-')
      return (isRepetition ? 2 * (distance + 1) : distance) / 2 ** shared
    })
  }
}
