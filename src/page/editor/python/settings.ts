import { getCopyRules, HOME } from '../../../contract/container.ts'
import { hasProgram, type CopyRule, type Lab, type LabService } from '../../../contract/lab.ts'

/** The folder in which Pyright sees the learner's files. */
export const PROJECT = '/lab'

/**
 * The rules to underline: code that would fail at run time. Rules that are not listed are off. Pyright also covers
 * Ruff's rules for syntax and names (lint.ts), so that no problem is underlined twice.
 */
const FAILS = [
  'reportAbstractUsage',
  'reportArgumentType',
  'reportAttributeAccessIssue',
  'reportCallIssue',
  'reportIndexIssue',
  'reportMissingImports',
  'reportOperatorIssue',
  'reportUndefinedVariable',
  'reportUnhashable',
  'reportUnusedCoroutine',
]

/** A folder of the workspace from which a program imports, and further folders for the same program. */
export interface ImportRoot {
  root: string
  extraPaths: string[]
}

export function buildPyrightConfig(roots: readonly ImportRoot[]): string {
  return JSON.stringify({
    pythonVersion: '3.14',
    pythonPlatform: 'Linux',
    typeshedPath: '/typeshed',
    venvPath: '/',
    venv: 'env',
    typeCheckingMode: 'off',
    ...Object.fromEntries(FAILS.map((rule) => [rule, 'error'])),
    // Many tutorials write `def read(q: str = None)`.
    strictParameterNoneValue: false,
    executionEnvironments: roots.map(({ root, extraPaths }) => ({ root: root === '' ? '.' : root, extraPaths })),
  })
}

/** Returns, for each service, the folders on its Python path at run time: its working directory, and PYTHONPATH. */
export function importRoots(lab: Lab | null): ImportRoot[] {
  const found = new Map<string, ImportRoot>()
  for (const service of lab?.services ?? []) {
    if (!hasProgram(service)) continue
    const paths = [service.cwd ?? HOME, ...(service.environment['PYTHONPATH'] ?? '').split(':')].filter((path) =>
      path.startsWith('/'),
    )
    const [root, ...extraPaths] = new Set(
      paths.flatMap((path) =>
        [...mountsOf(service), ...getCopyRules(service)].flatMap((copied) => folderAt(copied, path) ?? []),
      ),
    )
    if (root !== undefined && !found.has(root)) found.set(root, { root, extraPaths })
  }
  // The first matching folder decides how a file is analysed, so the innermost comes first.
  return [...found.values()].sort(
    (one, other) => other.root.length - one.root.length || (one.root < other.root ? -1 : 1),
  )
}

/** A mounted folder of the workspace can be imported just like a copied one, and hides what was copied there. */
const mountsOf = ({ volumes = [] }: LabService): CopyRule[] =>
  volumes
    .filter(({ name }) => /^\.(\/|$)/.test(name))
    .map(({ name, target }) => ({ from: name.replace(/^\.\/*|\/+$/g, ''), to: target }))

/** Returns the workspace folder that a COPY puts at this path of the container; null if it does not. */
function folderAt({ from, to, into }: CopyRule, path: string): string | null {
  if (into || /[*?[]/.test(from)) return null
  if (path === to) return from
  const [inner, outer] = [to.slice(path.length + 1), path.slice(to.length + 1)]
  if (path.startsWith(`${to}/`)) return from === '' ? outer : `${from}/${outer}`
  // With COPY shared/ ./shared, the container's parent of `shared` corresponds to the workspace's parent of `shared`.
  if (!to.startsWith(`${path}/`)) return null
  return from === inner ? '' : from.endsWith(`/${inner}`) ? from.slice(0, -inner.length - 1) : null
}
