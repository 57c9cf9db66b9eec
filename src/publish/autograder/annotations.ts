import fs from 'node:fs'
import path from 'node:path'
import { listFiles } from '../../node/system/files.ts'
import { isIgnoredName } from '../../contract/folder.ts'
import type { Feedback } from './feedback.ts'

interface Place {
  file?: string
  line?: number
}

/** GitHub shows ten error annotations for a step. The job summary has every failure. */
const MAX_ANNOTATIONS = 10

const data = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
const property = (text: string): string => data(text).replaceAll(':', '%3A').replaceAll(',', '%2C')

/** [AG7] A workflow command on one line, so that the text cannot start a command of its own. */
export function annotation(title: string, text: string, place: Place = {}): string {
  const properties = Object.entries({ ...place, title }).filter(([, value]) => value !== undefined)
  return `::error ${properties.map(([name, value]) => `${name}=${property(String(value))}`).join(',')}::${data(text)}`
}

/** `repository`: the learner's checkout. `lesson`: the folder with the lesson's checks, which may lie in it. */
export function annotations({ blocker, rows }: Feedback, repository: string, lesson: string): string[] {
  const first = blocker ? [annotation(blocker.title, blocker.text, placeOfError(blocker, repository))] : []
  const failures = rows
    .filter(({ passed }) => !passed)
    .map(({ id, name, text }) => annotation(name, text || 'This check failed.', placeOfCheck(id, repository, lesson)))
  return [...first, ...failures].slice(0, MAX_ANNOTATIONS)
}

/** `file` is a path in the lesson's project. The repository may have it deeper down, or higher up. */
function placeOfError({ file, line }: Place, repository: string): Place {
  if (file === undefined) return {}
  const names = listFiles(repository, (name) => name === '.github' || isIgnoredName(path.posix.basename(name)))
  const found = names.includes(file)
    ? [file]
    : names.filter((name) => name.endsWith(`/${file}`) || file.endsWith(`/${name}`))
  return found.length === 1 ? { file: found[0], line } : {}
}

function placeOfCheck(id: string, repository: string, lesson: string): Place {
  const [module = '', ...names] = id.replace(/\[.*$/s, '').split('::')
  const file = path.relative(repository, path.join(lesson, module))
  if (id === '' || file.startsWith('..') || !fs.existsSync(path.join(lesson, module))) return {}
  const lines = fs.readFileSync(path.join(lesson, module), 'utf8').split('\n')
  return { file, line: Math.max(1, lines.findIndex((text) => text.includes(`def ${names.at(-1)}(`)) + 1) }
}
