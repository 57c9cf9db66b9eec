import { getFileText, type Files } from '../../contract/files.ts'
import type { TextLink } from '../../contract/lesson-script.ts'
import { PANEL_TITLES } from '../../contract/panels.ts'
import { slug } from '../../course/lesson/slug.ts'
import { listDefinitions } from '../../lib/python-definitions.ts'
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

const FILLERS = new Set('a an the of to for in on at is are it its and with'.split(' '))

/** Returns the words that carry meaning, without their endings. `showOrder` and `show_order` are two words each. */
const stemsOf = (text: string): string[] =>
  slug(text.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '))
    .split('-')
    .filter((word) => word !== '' && !FILLERS.has(word))
    .map((word) => word.replace(/(?<=...)(ing|ed|es|e|s)$/, ''))

function mentions(text: string, name: string): boolean {
  const [has, wanted] = [stemsOf(text), stemsOf(name)]
  return wanted.length > 0 && wanted.every((stem) => has.includes(stem))
}

/** Returns the name that the words spell out, unless they spell out the link's own, or `context` explains them. */
function findRival(words: string, own: string, names: readonly string[], context = own): string | undefined {
  if (mentions(words, own)) return undefined
  return names.find((name) => mentions(words, name) && !mentions(context, name))
}

const misleads = ({ words }: TextLink, own: string, rival: string): Fault => ({
  message: `the link “${words}” leads to ${own}, but its words name ${rival}`,
  help: 'Correct the link, or its words.',
})

function checkWords(link: TextLink, { requests, faults }: PlayedLesson): Fault | undefined {
  const { kind, target, words } = link
  if (kind === 'kubectl') return undefined
  const titles: Record<string, string> = PANEL_TITLES
  const saved = (kind === 'request' ? requests : faults).map(({ name }) => name)
  const [own, names] = kind === 'panel' ? [titles[target]!, Object.values(titles)] : [target, saved]
  const rival = findRival(words, own, names)
  return rival === undefined ? undefined : misleads(link, `the ${kind} “${own}”`, `“${rival}”`)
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

/** Returns the definition that a line belongs to. A decorator belongs to the function below it. */
function findOwner(source: string, line: number): { name: string; text: string } | undefined {
  const lines = source.split('\n')
  const indentOf = (text: string): number => text.search(/\S/)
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
  if (!link.target.endsWith('.py')) return undefined
  const owner = findOwner(source, line)
  // Variables have everyday names, such as `client`, so they count only where the words spell them as code.
  const names = [...listDefinitions(source)].flatMap(([name, at]) =>
    lines[at - 1]!.startsWith(name) && !link.words.includes(`\`${name}\``) ? [] : name.split('.').at(-1)!,
  )
  const own = owner?.name.split('.').at(-1) ?? text
  const words = link.words.replace(/[\w./-]+\.py\b/g, '')
  // Words that are nothing but a name mean its definition, and not a place where it is used.
  const isOnlyName = names.includes(words.replace(/[`()]/g, '')) && link.name !== undefined
  const context = `${owner?.name ?? ''} ${isOnlyName ? '' : (owner?.text ?? text)}`
  const rival = findRival(words, own, names, context)
  const place = link.name ? `\`${link.name}\`` : `line ${line}${owner ? `, in \`${owner.name}\`` : ''}`
  return rival === undefined ? undefined : misleads(link, place, `\`${rival}\``)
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
