import { diffArrays } from 'diff'
import { decodeFile } from '../../contract/decode-text.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { gradedFiles, type Task } from '../../contract/learner-files.ts'
import { plural } from '../../lib/plural.ts'
import { isSameText, normaliseFileText } from '../intake/recognise-lesson.ts'
import { isDocument } from '../intake/unused-inputs.ts'
import { KEYWORDS, normaliseToken, pythonTokens, type Token } from '../python-tokens.ts'
import { html, type Html, type Part } from './html.ts'

/** A line of a learner's file. `isChanged`: the starter does not have it there. */
export interface Line {
  tokens: Token[]
  isChanged: boolean
}
export interface Listing {
  file: string
  lines: Line[]
  isCut: boolean
}

/** Limits on what a page shows, because a learner may submit anything. */
const MAX_FILES = 12
const MAX_LINES = 1500
const MAX_CHARACTERS = 100_000
/** The number of unchanged lines shown around a change. */
const CONTEXT = 3

/**
 * The graded files that a learner has changed or added, those of the solution first. `more`: how many are not listed.
 */
export function buildCodeListings(lesson: Task, submitted: Files): { listings: Listing[]; more: number } {
  const files = Object.fromEntries(
    Object.entries(gradedFiles(lesson, submitted).files).map(([name, file]) => [
      name,
      // A program in a legacy encoding is not text to the lab, but it is to a reader.
      typeof file !== 'string' && name.endsWith('.py') && !isSameText(file, lesson.start[name])
        ? decodeFile(file)
        : file,
    ]),
  )
  const isAsked = (file: string): boolean => Object.hasOwn(lesson.solution, file)
  const changed = Object.keys(files)
    .filter((file) => typeof files[file] === 'string' && !isSameText(files[file], lesson.start[file]))
    .filter((file) => isAsked(file) || (!isDocument(file) && !/^(\.|checks\/)/.test(file)))
    .sort((a, b) => Number(isAsked(b)) - Number(isAsked(a)))
  const listings = changed
    .slice(0, MAX_FILES)
    .map((file) => listingOf(file, getFileText(files, file)!, getFileText(lesson.start, file) ?? ''))
  return { listings, more: changed.length - listings.length }
}

function listingOf(file: string, whole: string, starter: string): Listing {
  const text = normaliseFileText(whole).trimEnd()
  const texts = text.slice(0, MAX_CHARACTERS).split('\n').slice(0, MAX_LINES)
  const shown = texts.join('\n')
  const changes = diffArrays(normaliseFileText(starter).split('\n'), texts)
    .filter(({ removed }) => !removed)
    .flatMap(({ added, value }) => value.map(() => added))
  const lines = changes.map((isChanged): Line => ({ tokens: [], isChanged }))
  const tokens: Token[] = file.endsWith('.py') ? pythonTokens(shown) : [{ kind: 'name', text: shown, line: 0 }]
  for (const token of tokens) {
    token.text.split('\n').forEach((part, i) => {
      if (part !== '') lines[token.line + i]!.tokens.push({ ...token, text: part })
    })
  }
  return { file, lines, isCut: shown.length < text.length }
}

/** What is left of a line without its names, strings and comments; '' if that is too little to compare. */
export function normaliseCodeLine({ tokens }: Line): string {
  const meanings = tokens.filter(({ kind }) => kind !== 'space' && kind !== 'comment').map(normaliseToken)
  return meanings.length < 2 ? '' : meanings.join(' ')
}

/** Shows a file with the lines for which `markOf` returns a class, and folds the lines that are far from any. */
export function renderCodeListing(
  { file, lines, isCut }: Listing,
  markOf: (line: Line, number: number) => string,
): Html {
  const marks = lines.map((line, i) => markOf(line, i + 1))
  const isNear = (i: number): boolean =>
    marks.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).some((mark) => mark !== '')
  const runs: { isShown: boolean; lines: Html[] }[] = []
  for (const [i, { tokens }] of lines.entries()) {
    if (runs.at(-1)?.isShown !== isNear(i)) runs.push({ isShown: isNear(i), lines: [] })
    runs.at(-1)!.lines.push(html`<code data-line="${i + 1}" class="${marks[i]}">${tokens.map(coloured)}</code>`)
  }
  const body = runs.map((run): Part =>
    run.isShown || run.lines.length <= CONTEXT
      ? run.lines
      : html`<details><summary>${plural(run.lines.length, 'more line')}</summary>${run.lines}</details>`,
  )
  return html`<figure><figcaption>${file}${isCut && ' (truncated)'}</figcaption>${body}</figure>`
}

function coloured({ kind, text }: Token): Part {
  const name = kind === 'name' && KEYWORDS.has(text) ? 'keyword' : kind
  return ['keyword', 'string', 'number', 'comment'].includes(name) ? html`<span class="${name}">${text}</span>` : text
}
