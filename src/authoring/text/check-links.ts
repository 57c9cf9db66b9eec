import { getFileText, type Files } from '../../contract/files.ts'
import type { TextLink } from '../../contract/lesson-script.ts'
import { PANEL_TITLES } from '../../contract/panels.ts'
import { listDefinitions } from '../../lib/python-definitions.ts'
import { findRival, type Candidate } from './find-rival.ts'
import type { Mistake, Move, PlayedLesson } from './moves.ts'

type Fault = Omit<Mistake, 'line'>

/**
 * [D63] Finds the links that lead somewhere, but not where their words say, and those to code that is not there at
 * their point of the text. `notes` are about line numbers that could be names.
 */
export function checkLinks(lesson: PlayedLesson, moves: readonly Move[]): { mistakes: Mistake[]; notes: Mistake[] } {
  const mistakes: Mistake[] = []
  const notes: Mistake[] = []
  /** A link in a coding step may show the code before the step's change, or after it. */
  let before = { ...lesson.solution, ...lesson.start }
  for (const [i, { cue, files }] of moves.entries()) {
    if (cue.is === 'end of step') before = files
    if (cue.is !== 'action' || cue.link === undefined) continue
    const { link, line } = cue
    const next = moves.slice(i).find((move) => move.cue.is === 'end of step')?.files ?? files
    const fault = link.kind === 'file' ? checkFileLink(link, lesson, [before, files, next]) : checkWords(link, lesson)
    if (fault) mistakes.push({ line, ...fault })
    const note = fault ? undefined : noteLine(link, lesson.start)
    if (note) notes.push({ line, ...note })
  }
  return { mistakes, notes }
}

const misleads = ({ words }: TextLink, own: string, rival: string): Fault => ({
  message: `the link “${words}” leads to ${own}, but its words fit ${rival}`,
  help: 'Correct the link, or its words.',
})

function checkWords(link: TextLink, { requests, faults }: PlayedLesson): Fault | undefined {
  const { kind, target, words } = link
  if (kind === 'kubectl') return undefined
  const all: [target: string, Candidate][] =
    kind === 'panel'
      ? Object.entries(PANEL_TITLES).map(([id, name]) => [id, { name, details: '' }])
      : kind === 'request'
        ? requests.map(({ name, url, body }) => [name, { name, details: `${url} ${body}` }])
        : faults.map(({ name, spec, scope }) => [name, { name, details: `${spec.type} ${scope.from} ${scope.to}` }])
  const own = all.find(([id]) => id === target)![1]
  const others = all.flatMap(([id, { name }]) => (id === target ? [] : { name, details: '' }))
  const rival = findRival(words, own, others)
  return rival && misleads(link, `the ${kind} “${own.name}”`, `“${rival.name}”`)
}

function checkFileLink(link: TextLink, lesson: PlayedLesson, versions: Files[]): Fault | undefined {
  const { target, name, line, words } = link
  const named = words.replaceAll('`', '').match(/[\w./-]*\w/g) ?? []
  const isCalled = (path: string): boolean => named.some((one) => /[./]/.test(one) && `/${path}`.endsWith(`/${one}`))
  const other = isCalled(target) ? undefined : Object.keys({ ...lesson.start, ...lesson.solution }).find(isCalled)
  if (other !== undefined) return misleads(link, target, other)
  if (line !== undefined) return checkPlace(link, getFileText(lesson.start, target) ?? '', line)
  if (name === undefined) return undefined
  const source = versions.map((files) => getFileText(files, target) ?? '').find((one) => listDefinitions(one).has(name))
  if (source !== undefined) return checkPlace(link, source, listDefinitions(source).get(name)!)
  return { message: `${target} has no \`${name}\` at this point of the text`, help: 'Link to what is there by then.' }
}

const indentOf = (text: string): number => text.search(/\S/)

/** Returns the definition that a line belongs to. A decorator belongs to the function below it. */
function findOwner(source: string, line: number): { name: string; text: string } | undefined {
  const lines = source.split('\n')
  const owners = [...listDefinitions(source)].flatMap(([name, at]) => {
    const ends = (text: string): boolean => /^\s*[\w@]/.test(text) && indentOf(text) <= indentOf(lines[at - 1]!)
    let [first, last] = [at, at]
    while (lines[first - 2]?.trimStart().startsWith('@')) first--
    while (last < lines.length && !ends(lines[last]!)) last++
    return first <= line && line <= last ? { name, text: lines.slice(first - 1, last).join('\n') } : []
  })
  return owners.at(-1)
}

function checkPlace(link: TextLink, source: string, line: number): Fault | undefined {
  const lines = source.split('\n')
  const text = lines[line - 1] ?? ''
  if (source !== '' && text.trim() === '')
    return { message: `the link “${link.words}” leads to an empty line of ${link.target}`, help: 'Correct it.' }
  const words = link.words.replace(/[\w./-]+\.[a-z]{2,5}\b/g, '')
  const owner = link.target.endsWith('.py') ? findOwner(source, line) : undefined
  const around = owner?.text ?? listBlockLines(lines, line).join('\n')
  const own = { name: owner?.name.split('.').at(-1) ?? '', details: `${link.target} ${owner?.name ?? ''} ${around}` }
  const others = listPlaces(link, source).filter(({ name }) => name !== own.name || name === '')
  // A line inside a function may stand for a name that it uses.
  const rival = link.line && text.includes(words.replaceAll('`', '')) ? undefined : findRival(words, own, others)
  const place = link.name ? `\`${link.name}\`` : `line ${line}${owner ? `, in \`${owner.name}\`` : ''}`
  return rival && misleads(link, place, `\`${rival.name || rival.details.trim()}\``)
}

/** Returns a line with those that are indented below it, and those that it is indented below. */
function listBlockLines(lines: string[], line: number): string[] {
  const [own = '', ...below] = lines.slice(line - 1)
  const end = below.findIndex((text) => /\S/.test(text) && indentOf(text) <= indentOf(own))
  const block = [own, ...below.slice(0, end < 0 ? undefined : end)]
  for (const text of lines.slice(0, line - 1).reverse())
    if (/\S/.test(text) && (indentOf(text) < indentOf(block[0]!) || text.startsWith('kind:'))) block.unshift(text)
  return block
}

/** Variables have everyday names, such as `client`, so they count as names only where the words spell them as code. */
function listPlaces({ target, words }: TextLink, source: string): Candidate[] {
  const lines = source.split('\n')
  const names = [...(target.endsWith('.py') ? listDefinitions(source) : [])].flatMap(([name, at]) =>
    lines[at - 1]!.startsWith(name) && !words.includes(`\`${name}\``) ? [] : name.split('.').at(-1)!,
  )
  const code = lines.map((line) => line.replace(/(^|\s)#.*|""".*/, ''))
  return [...names.map((name) => ({ name, details: '' })), ...code.map((details) => ({ name: '', details }))]
}

function noteLine({ target, line, words }: TextLink, start: Files): Fault | undefined {
  if (line === undefined || !target.endsWith('.py')) return undefined
  const [name] = [...listDefinitions(getFileText(start, target) ?? '')].find(([, at]) => at === line) ?? []
  if (name === undefined) return undefined
  return {
    message: `the link “${words}” leads to \`${name}\` by its line number`,
    help: `Write #${name}, which stays right when you edit the file.`,
  }
}
