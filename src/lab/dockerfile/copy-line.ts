import { joinContainerPath } from '../paths.ts'
import { formatCodeList } from '../problems.ts'
import { matchesPatterns } from './dockerignore.ts'
import { splitFlags, listFlagValues, type Instruction } from './instructions.ts'
import { copiedFrom, type Tree } from './layer-files.ts'
import type { Scope } from './scope.ts'
import { expandDocument, WordProblem } from './word-expansion.ts'

/** [P33] A COPY or an ADD, with its variables replaced. Source: BuildKit's dockerfile2llb/convert_copy.go */
export interface CopyLine {
  /** A stage or an image; undefined for the build context. */
  from: string | undefined
  /** All arguments. */
  words: string[]
  /** Paths, which may have wildcards. */
  sources: string[]
  addresses: string[]
  documents: { name: string; text: string }[]
  /** An absolute path. With `into`, it is a folder. */
  to: string
  into: boolean
  keepsParents: boolean
  excluded: string[]
}

const OPTIONS: Record<string, string[]> = {
  COPY: ['from', 'chown', 'chmod', 'link', 'exclude', 'parents'],
  ADD: ['chown', 'chmod', 'link', 'exclude', 'checksum', 'keep-git-dir', 'unpack'],
}
const ADDRESS = /^((https?|git|ssh):\/\/|git@)/

/** `isFolder`: whether the stage has a folder at a path. */
export function readCopyLine(
  instruction: Instruction,
  scope: Scope,
  cwd: string,
  isFolder: (path: string) => boolean,
): CopyLine {
  const { name, rest, heredocs } = instruction
  const [flags] = splitFlags(rest)
  const unknown = Object.keys(flags).find((flag) => !OPTIONS[name]!.includes(flag))
  if (unknown !== undefined)
    throw new WordProblem(`it has no option --${unknown}, only ${formatCodeList(OPTIONS[name]!)}`)
  const words = scope.paths(instruction)
  if (words.length < 2) throw new WordProblem('it needs a source and a target')
  const [named, target] = [words.slice(0, -1).filter((word) => !word.startsWith('<<')), words.at(-1)!]
  const to = joinContainerPath(cwd, target)
  return {
    from: flags['from'],
    words,
    sources: named.filter((word) => !ADDRESS.test(word)),
    addresses: named.filter((word) => ADDRESS.test(word)),
    documents: heredocs.map((one) => ({
      name: one.name,
      text: one.expands ? expandDocument(one.text, scope.variables) : one.text,
    })),
    to,
    into: /(^|\/)\.?$/.test(target) || words.length > 2 || to === cwd || isFolder(to),
    keepsParents: flags['parents'] !== undefined && flags['parents'] !== 'false',
    excluded: listFlagValues('exclude', rest),
  }
}

/** With --parents, a source keeps its path from the root, or from a `/./` in it. */
export function splitAtPivot(source: string): [root: string, kept: string] {
  const at = source.indexOf('/./')
  return at < 0
    ? ['/', joinContainerPath('/', source)]
    : [joinContainerPath('/', source.slice(0, at)), joinContainerPath('/', source.slice(at + 2))]
}

/** The files that one source of a line adds. */
export function filesCopied({ to, into, keepsParents, excluded }: CopyLine, source: string, tree: Tree): Tree {
  if (!keepsParents) return copiedFrom(tree, joinContainerPath('/', source), to, into, excluded)
  const [root, kept] = splitAtPivot(source)
  return new Map(
    [...copiedFrom(tree, root, '/', true, excluded)]
      .filter(([path]) => kept === '/' || matchesPatterns([kept], path.slice(1)))
      .map(([path, file]) => [joinContainerPath(to, path.slice(1)), file]),
  )
}
