import type { CopyRule, LabService, Volume } from './lab.ts'

/** The default folder of a service's program and files. */
export const HOME = '/app'

/** The workspace files that a service's container has, and where it has them. */
export const getCopyRules = ({ copies, context }: Pick<LabService, 'copies' | 'context'>): readonly CopyRule[] =>
  copies ?? [{ from: context.replace(/^\.?\/+|^\.$|\/+$/g, ''), to: HOME }]

/** The same for the files and folders that its volumes mount. */
export const listMountRules = (volumes: readonly Volume[] = []): CopyRule[] =>
  volumes.filter(({ name }) => name.startsWith('./')).map(({ name, target }) => ({ from: name.slice(2), to: target }))

/**
 * The container path to which a copy rule takes a workspace file, or null. `from` may have wildcards, as in COPY *.py
 * ./
 */
export function containerPath({ from, to, into }: CopyRule, path: string): string | null {
  const folder = to === '/' ? '' : to
  const name = path.slice(path.lastIndexOf('/') + 1)
  if (from === '') return `${folder}/${path}`
  if (/[*?[]/.test(from)) {
    const steps = from.split('/').length
    const parts = path.split('/')
    if (parts.length < steps || !from.split('/').every((step, i) => matchesWildcard(step, parts[i]!))) return null
    return `${folder}/${parts.length === steps ? name : parts.slice(steps).join('/')}`
  }
  if (path === from) return into ? `${folder}/${name}` : to
  return path.startsWith(`${from}/`) ? `${folder}${path.slice(from.length)}` : null
}

/** Whether a service's image copies a workspace file. */
export const copiesFile = (service: LabService, path: string): boolean =>
  getCopyRules(service).some((copied) => containerPath(copied, path) !== null)

/** Whether a workspace file is in one of a service's volumes. */
export const mountsFile = ({ volumes = [] }: LabService, path: string): boolean =>
  volumes.some(({ name, file }) => {
    const source = name.slice('./'.length)
    return name.startsWith('./') && (file ? path === source : source === '' || path.startsWith(`${source}/`))
  })

/**
 * Whether a name matches a pattern with *, ? and [a-z]. Once a * has matched, earlier ones are never tried again, so
 * the time stays bounded by the product of the two lengths.
 */
export function matchesWildcard(pattern: string, name: string): boolean {
  // No bracket closes after the last ], so the search for one stops there. Otherwise it would take quadratic time.
  const closed = pattern.lastIndexOf(']') + 1
  const tokens = [...(pattern.slice(0, closed).match(/\[[^\]]+\]|[^]/g) ?? []), ...pattern.slice(closed).split('')]
  let [at, star, mark] = [0, -1, 0]
  for (let i = 0; i < name.length;) {
    if (tokens[at] === '*') [star, mark, at] = [at, i, at + 1]
    else if (at < tokens.length && fitsCharacter(tokens[at]!, name[i]!)) [at, i] = [at + 1, i + 1]
    else if (star < 0) return false
    else [at, i] = [star + 1, ++mark]
  }
  return tokens.slice(at).every((token) => token === '*')
}

function fitsCharacter(token: string, character: string): boolean {
  if (token === '?' || token === character) return true
  if (token.length < 3) return false
  const isNot = /^\[[!^]/.test(token)
  const ranges = token.slice(isNot ? 2 : 1, -1).match(/[^]-[^]|[^]/g) ?? []
  return (
    isNot !==
    ranges.some((range) =>
      range.length === 3 ? range[0]! <= character && character <= range[2]! : range === character,
    )
  )
}

/** The sandbox's Python. Docker's images of Python have a variable of this name. */
export const PYTHON_VERSION = '3.14.2'
