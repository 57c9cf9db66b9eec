import type { Token } from 'markdown-it'
import { getFileText, type Files } from '../../../contract/files.ts'
import { LESSON_LIMITS } from '../../../contract/lesson-folder.ts'
import { fenceInfo } from '../code-fences.ts'
import { readFrontmatter } from '../frontmatter.ts'
import { LANGUAGES } from '../highlight.ts'
import { pathOfImage, pickImages } from '../images.ts'
import type { MarkdownExtras } from '../markdown-extras.ts'
import { TextTooLarge, useLimits, walkTokens } from '../markdown-limits.ts'
import { createMarkdown } from '../markdown.ts'
import { LessonTooLarge, requireWithin, type Count, type Limit, type Place } from './allowance.ts'
import { measureDiagram } from './diagram-limits.ts'
import { measurePicture } from './picture-limits.ts'

const FILE = 'lesson.md'
const SPLIT = 'Split the lesson in two.'
const TEXT: Limit = { most: LESSON_LIMITS.text, what: 'with its drawn values, the text has', help: SPLIT }
const ELEMENTS: Limit = {
  most: 100_000,
  what: 'in all variants together, the text has',
  unit: 'elements',
  help: 'Shorten it, or draw fewer variants.',
}
const BOXES: Limit = {
  most: 500,
  what: 'the text has',
  unit: 'sections, hints, exercises and other boxes',
  help: SPLIT,
}
const IN_A_FILE = 'Put long code into start/, and link to it: [the code](file:orders/main.py).'
const CODE: Limit = { most: 30_000, what: 'the code in the text has', help: IN_A_FILE }
const CODE_LINE: Limit = {
  most: 500,
  what: 'this line of code has',
  unit: 'characters',
  help: `Break it. ${IN_A_FILE}`,
}

/** Returns a function that measures the text of one variant after another. It throws a LessonTooLarge. */
export function createTextMeter(count: Count, extras: MarkdownExtras): (files: Files) => void {
  const md = createMarkdown(extras).use(useLimits)
  // Code is coloured and a diagram is drawn only once, however many variants have it.
  const earlier = new Set<string>()
  return (files) => {
    const source = getFileText(files, FILE) ?? ''
    requireWithin(TEXT, source.length, { file: FILE, line: 1 })
    const { body, bodyLine } = readFrontmatter(source, FILE, [])
    const pictures = pickImages(files)
    const fences: string[] = []
    let boxes = 0
    for (const { token, line } of walkTokens(parse(() => md.parse(body, {}), bodyLine))) {
      const place = { file: FILE, line: bodyLine + line }
      if (token.nesting !== -1) count(ELEMENTS, 1, place)
      if (/^(heading|container_\w+)_open$/.test(token.type)) requireWithin(BOXES, ++boxes, place)
      if (token.type === 'image') measurePicture(pathOfImage(token), pictures, place, count, extras)
      if (token.type !== 'fence') continue
      const fence = `${token.info}\n${token.content}`
      if (!earlier.has(fence)) measureFence(token, place, count)
      fences.push(fence)
    }
    for (const fence of fences) earlier.add(fence)
  }
}

function parse(tokens: () => Token[], firstLine: number): Token[] {
  try {
    return tokens()
  } catch (error) {
    if (!(error instanceof TextTooLarge)) throw error
    const { line, message, help } = error
    throw new LessonTooLarge([{ file: FILE, line: firstLine + line, key: '', message, help }])
  }
}

function measureFence(token: Token, place: Place, count: Count): void {
  const { language } = fenceInfo(token)
  if (language === 'mermaid') return measureDiagram(token.content, place, count)
  if (!LANGUAGES.includes(language)) return
  count(CODE, token.content.length, place)
  // Colouring takes quadratic time in the length of a line, or worse.
  for (const [i, { length }] of token.content.split('\n').entries())
    requireWithin(CODE_LINE, length, { ...place, line: place.line + 1 + i })
}
