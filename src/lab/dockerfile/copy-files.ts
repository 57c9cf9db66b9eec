import { containerPath } from '../../contract/container.ts'
import type { CopyRule } from '../../contract/lab.ts'
import { imageProblem } from '../images/supported.ts'
import { joinContainerPath } from '../paths.ts'
import { filesCopied, splitAtPivot, type CopyLine } from './copy-line.ts'
import type { Stage } from './image.ts'
import { pathsAt, type Tree } from './layer-files.ts'
import { mayCopyPackages } from './install-locations.ts'

/** The build context: its folder in the workspace, and the files that Docker gets from it. */
export interface Context {
  folder: string
  tree: Tree
}

const WILDCARD = /[*?[]/
const ARCHIVE = /\.(tar(\.(gz|bz2|xz|zst))?|tgz|tbz2?|txz)$/
/** Images from which people copy a tool that a lab has, or does not need. */
const TOOL_IMAGE = /(^|\/)(uv|poetry|python|tini|dockerize|wait|docker-compose-wait|grpc[-_]health[-_]probe)([:@]|$)/

/** [P33] Applies a COPY or an ADD to a stage. `other`: the stage that it copies from. */
export function copyFiles(
  copy: CopyLine,
  { name, line }: { name: string; line: number },
  stage: Stage,
  other: Stage | undefined,
  context: Context,
): void {
  const { from, sources, to, into } = copy
  const noteSkipped = (what: string): number =>
    stage.unapplied.push({ line, message: `${what}. If the service needs these files, copy them from the project` })
  if (into) stage.knownFolders.push(to)
  for (const address of copy.addresses) noteSkipped(`a lab does not download ${address}`)
  if (from !== undefined && !other) {
    stage.isOpaque ||= !/\buv\b/.test(from)
    if (!TOOL_IMAGE.test(from)) noteSkipped(`a lab pulls no images, so it copies nothing from ${from}`)
    return
  }
  if (other) takeOver(copy, line, stage, other)
  for (const source of sources) {
    const tree = other ? treeOf(other.copies, context) : context.tree
    const added = filesCopied(copy, source, tree)
    const rules = other ? rulesFromStage(other, joinContainerPath('/', source), copy) : [ruleOf(source, copy, context)]
    // A rule for a whole folder also covers the files that are added to it later, so it is preferred.
    const isRight = context.tree.size === 0 || isSame(treeOf(rules, context), added)
    stage.copies.push(...(isRight ? rules : [...added].map(([path, file]) => ({ from: file, to: path }))))
    for (const path of added.keys()) delete stage.written[path]
    const documents: Tree = new Map(Object.entries(other?.written ?? {}))
    Object.assign(stage.written, Object.fromEntries(filesCopied(copy, source, documents)))
    if (name === 'ADD' && ARCHIVE.test(source)) noteSkipped(`a lab does not unpack ${source}`)
    if (!other && !WILDCARD.test(source) && pathsAt(tree, joinContainerPath('/', source)).length === 0)
      stage.absent.push({ line, path: below(context.folder, source) })
  }
  for (const { name: file, text } of copy.documents) stage.written[into ? joinContainerPath(to, file) : to] = text
}

/** What comes with the files of another stage. */
function takeOver({ sources, to, into }: CopyLine, line: number, stage: Stage, other: Stage): void {
  const paths = sources.map((source) => joinContainerPath('/', source))
  for (const install of other.installs) {
    if (!stage.installs.includes(install)) stage.installs.push(install)
    if (other.installed.has(install) && paths.some((path) => mayCopyPackages(install, path, other)))
      stage.installed.add(install)
  }
  stage.isOpaque ||= other.isOpaque
  stage.unapplied.push(...other.unapplied.filter((one) => !stage.unapplied.includes(one)))
  stage.absent.push(...other.absent.filter((one) => !stage.absent.includes(one)))
  // What protoc has generated in another stage is not among that stage's files.
  for (const { line: at, words } of other.protoc)
    stage.missing.push({ line: at, command: `python -m grpc_tools.protoc ${words.join(' ')}` })
  // A stage such as a front end's makes its files with tools that a lab does not have.
  if (!imageProblem(other.base)?.isOther) return
  stage.unbuilt.push({ line, base: other.base, path: to })
  if (into || !/\.\w+$/.test(to)) stage.folders.push(to)
}

function ruleOf(source: string, { to, into, keepsParents }: CopyLine, { folder }: Context): CopyRule {
  const from = below(folder, source)
  return keepsParents
    ? { from, to: joinContainerPath(to, `.${splitAtPivot(source)[1]}`) }
    : { from, to, ...(into ? { into } : {}) }
}

/** The files that another stage has at a path, or below it. */
function rulesFromStage(stage: Stage, path: string, { to: target, into: many }: CopyLine): CopyRule[] {
  return stage.copies.flatMap(({ from, to, into }) => {
    if (to === path || path === '/')
      return [{ from, to: target + (path === '/' && to !== '/' ? to : ''), ...(into || many ? { into: true } : {}) }]
    if (path.startsWith(to === '/' ? '/' : `${to}/`))
      return [{ from: below(from, path.slice(to.length)), to: target, ...(many ? { into: true } : {}) }]
    return to.startsWith(`${path}/`) ? [{ from, to: target + to.slice(path.length), ...(into ? { into } : {}) }] : []
  })
}

/** Where these rules put the files of a context. */
function treeOf(copies: readonly CopyRule[], { tree }: Context): Tree {
  const placed: Tree = new Map()
  for (const copied of copies)
    for (const file of tree.values()) {
      const path = containerPath(copied, file)
      if (path !== null) placed.set(path, file)
    }
  return placed
}

export const hasFolder = ({ knownFolders, folders, copies }: Stage, path: string, context: Context): boolean =>
  [...knownFolders, ...folders].some((folder) => `${folder}/`.startsWith(`${path}/`)) ||
  [...treeOf(copies, context).keys()].some((file) => file.startsWith(`${path}/`))

const isSame = (a: Tree, b: Tree): boolean => a.size === b.size && [...a].every(([path, file]) => b.get(path) === file)

/** No source leads out of its context. */
const below = (folder: string, path: string): string =>
  `${folder}${joinContainerPath('/', path)}`.replaceAll(/^\/|\/$/g, '')
