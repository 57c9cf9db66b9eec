import { matchesWildcard } from '../../contract/container.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import { resolvePath } from '../paths.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { hasLabFile } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'
import type { Problems } from '../problems.ts'

/**
 * The files of a `build` folder that its image never gets. They are listed in NAME.dockerignore beside the Dockerfile,
 * or else in the folder's .dockerignore. Source: https://docs.docker.com/build/concepts/context/#dockerignore-files
 */
export function listIgnoredFiles(files: LabFiles, context: string, dockerfile: string, problems: Problems): string[] {
  const list = [`${dockerfile}.dockerignore`, resolvePath(context, '.dockerignore')!].find((path) =>
    hasLabFile(files, path),
  )
  const rules = list === undefined ? [] : rulesIn(readText(files, list, problems) ?? '')
  if (rules.length === 0) return []
  const folder = context === '' ? '' : `${context}/`
  return Object.keys(files).filter(
    (path) => path.startsWith(folder) && isIgnored(rules, path.slice(folder.length).split('/')),
  )
}

/** Whether patterns like those of a .dockerignore exclude a relative path. */
export const matchesPatterns = (patterns: readonly string[], path: string): boolean =>
  isIgnored(rulesIn(patterns.join('\n')), path.split('/'))

/** `keeps`: the line begins with !, which includes files again. */
interface Rule {
  steps: string[]
  keeps: boolean
}

function rulesIn(text: string): Rule[] {
  const lines = withoutBom(text)
    .split(/\r?\n/)
    .filter((line) => !line.startsWith('#'))
    .map((line) => line.trim())
  return lines.flatMap((line) => {
    const keeps = line.startsWith('!')
    const steps = (keeps ? line.slice(1) : line)
      .trim()
      .split('/')
      .filter((step) => step !== '' && step !== '.')
    return steps.length === 0 ? [] : [{ steps, keeps }]
  })
}

/** The last rule that matches a file, or a folder around it, decides. */
const isIgnored = (rules: readonly Rule[], path: readonly string[]): boolean =>
  rules.findLast(({ steps }) => fits(steps, path))?.keeps === false

/**
 * Matches a path; ** stands for any number of folders. Once a ** has matched, earlier ones are never tried again, so
 * the time stays bounded by the product of the two lengths.
 */
function fits(pattern: readonly string[], path: readonly string[]): boolean {
  let [at, star, mark] = [0, -1, 0]
  for (let i = 0; i < path.length;) {
    // Everything below a matching folder matches, too.
    if (at === pattern.length) return true
    if (pattern[at] === '**') [star, mark, at] = [at, i, at + 1]
    else if (matchesWildcard(pattern[at]!, path[i]!)) [at, i] = [at + 1, i + 1]
    else if (star < 0) return false
    else [at, i] = [star + 1, ++mark]
  }
  return pattern.slice(at).every((step) => step === '**')
}
