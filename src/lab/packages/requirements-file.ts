import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import { readComments, type DeclaredPackages } from './declared-packages.ts'
import { evaluateMarker } from './markers.ts'
import { readProject } from './project-file.ts'
import { readRequirement } from './requirement.ts'

const FILE = /^(?:-(?<short>[rc])|--(?<long>requirement|constraint))(?:\s*=\s*|\s*)(?<path>\S.*)$/
const EDITABLE = /^(?:-e|--editable)(?:\s*=\s*|\s+)/
/** Options after a requirement (--hash, --config-settings). */
const OPTIONS = /\s--?[a-z].*$/s
/** The URL of a package that does not come from the index. */
const ADDRESS = /^(?:[a-z+]+:\/\/|git@)/i
const ARCHIVE = /\.(whl|zip|tar\.gz)$/

/**
 * Reads a requirements file as pip does, including the files to which it refers. `open`: the files that are being read
 * already. Source: https://pip.pypa.io/en/stable/reference/requirements-file-format/
 */
export function readRequirements(
  files: Files,
  path: string,
  declared: DeclaredPackages,
  open: readonly string[] = [],
  isConstraint = false,
): void {
  if (!Object.hasOwn(files, path) || open.includes(path)) return
  const content = decodeFile(files[path]!)
  readComments(content, path, declared)
  for (const { text, line } of linesOf(content)) {
    const named = FILE.exec(text)?.groups
    if (named) {
      const constrains = isConstraint || named['short'] === 'c' || named['long'] === 'constraint'
      const other = beside(path, unquoted(named['path']!))
      if (Object.hasOwn(files, other)) readRequirements(files, other, declared, [...open, path], constrains)
      else declared.unread.push({ place: { file: path, line }, message: `there is no file ${other}` })
    } else if (!text.startsWith('-') || EDITABLE.test(text))
      readRequirementLine(files, text, { file: path, line }, declared, isConstraint)
  }
}

/** Reads one line of a file, or one argument of `pip install`. */
export function readRequirementLine(
  files: Files,
  line: string,
  place: { file: string; line: number },
  declared: DeclaredPackages,
  isConstraint = false,
): void {
  const text = unquoted(line.replace(EDITABLE, '').replace(OPTIONS, '').trim())
  const folder = /^(?<path>\.{0,2}(?:\/[^[]*)?|file:[^[]*)(?:\[(?<extras>[^\]]*)\])?$/.exec(text)?.groups
  if (folder && text !== '' && !ARCHIVE.test(text)) {
    const path = beside(place.file, folder['path']!.replace(/^file:(\/\/)?/, ''))
    readProject(files, path, declared, (folder['extras'] ?? '').split(','))
    declared.folders.push({ folder: path, isEditable: EDITABLE.test(line) })
    return
  }
  const requirement = ADDRESS.test(text) ? null : readRequirement(text)
  if (requirement === null || requirement.url !== '')
    declared.unread.push({ place, message: `${text} is ${whatIs(text, requirement?.url ?? text)}` })
  else if (!evaluateMarker(requirement.marker, [], declared.python)) return
  else if (isConstraint) declared.constraints.set(requirement.name, requirement.specifier)
  else declared.asked.push({ ...requirement, place, ...hashesIn(line) })
}

function hashesIn(line: string): { hashes?: string[] } {
  const hashes = [...line.matchAll(/\s--hash(?:=|\s+)(\S+)/g)].map(([, hash]) => unquoted(hash!).toLowerCase())
  return hashes.length > 0 ? { hashes } : {}
}

function whatIs(text: string, address: string): string {
  const instead = 'Name a released version of it, or put its folder beside the program'
  if (/^(git|hg|svn|bzr)[+@]/.test(address))
    return `in a repository, and packages come from the package index. ${instead}`
  if (ADDRESS.test(address) || ARCHIVE.test(text)) return `a file, and packages come from the package index. ${instead}`
  return 'not the name of a package, with or without a version: write NAME, NAME==1.2 or NAME>=1.2,<2'
}

/** Lines without comments, each with its number. A backslash at the end continues a line. */
function linesOf(text: string): { text: string; line: number }[] {
  const lines: { text: string; line: number }[] = []
  let begun: { text: string; line: number } | null = null
  for (const [i, raw] of text.split(/\r\n?|\n/).entries()) {
    const isComment = /^\s*#/.test(raw)
    const goesOn = !isComment && raw.endsWith('\\')
    const whole: { text: string; line: number } = {
      text: `${begun?.text ?? ''}${isComment ? '' : goesOn ? raw.slice(0, -1) : raw}`,
      line: begun?.line ?? i + 1,
    }
    begun = goesOn ? whole : null
    if (!goesOn) lines.push(whole)
  }
  if (begun) lines.push(begun)
  return lines
    .map(({ text: one, line }) => ({ text: one.replace(/(^|\s)#.*$/, '').trim(), line }))
    .filter(({ text: one }) => one !== '')
}

const unquoted = (text: string): string => text.trim().replace(/^(["'])(.*)\1$/, '$2')

/** Converts a path written in a file of the project to one from the project's root. */
function beside(file: string, path: string): string {
  const steps = path.startsWith('/') ? [] : file.split('/').slice(0, -1)
  for (const step of path.split(/[/\\]/)) {
    if (step === '..') steps.pop()
    else if (step !== '.' && step !== '') steps.push(step)
  }
  return steps.join('/')
}
