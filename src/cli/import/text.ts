import { checkFenceLanguage } from '../../course/lesson/unsupported-markdown.ts'
import { slug } from '../../course/lesson/slug.ts'

/** What a lesson's text needs from its course. */
export interface TextSource {
  /** The lesson's title, so that the text does not repeat it. */
  title: string
  /** Returns the text of a file of the lesson or of its solution, by its path there. */
  read(kind: 'file' | 'solution', path: string): string | undefined
  /** Returns a file's path in the new lesson, or undefined if there is none. */
  place(path: string): string | undefined
  /** Copies a picture into the new course, and returns its new path. */
  picture(address: string): string | undefined
  /** Returns the new id of the lesson at an address of the old site. */
  lesson(address: string): string | undefined
  /** Reports something that cannot be converted; `line` counts from 0. */
  lost(line: number, message: string, help: string): void
}

const CALLOUTS: Record<string, string> = {
  tip: 'tip',
  info: 'tip Info',
  success: 'tip Success',
  warn: 'warning',
  danger: 'warning Danger',
}
const FENCE = /^(\s*)(`{3,}|~{3,})\s*(.*)$/

/** Converts TutorialKit's Markdown into that of a lesson, line by line. */
export function convertText(lines: readonly string[], source: TextSource): string {
  const titleLine = lines.findIndex((line) => line.trim() !== '')
  const isTitle = slug(/^# (.+)$/.exec(lines[titleLine] ?? '')?.[1] ?? '') === slug(source.title)
  const deeper = headingsIn(lines).some((i) => lines[i]!.startsWith('# ') && !(isTitle && i === titleLine))
  let fence = ''
  /** True inside a fence that stands for a whole file. The fence's own content is then dropped. */
  let replaced = false
  let comment = false
  return lines
    .flatMap((line, i): string[] => {
      if (fence !== '') {
        const isEnd = line.trim().startsWith(fence) && line.trim().replaceAll(fence[0]!, '') === ''
        if (isEnd) fence = ''
        return isEnd || !replaced ? [line] : []
      }
      const [, indent = '', marks, info = ''] = FENCE.exec(line) ?? []
      if (marks !== undefined && !comment) {
        fence = marks
        const { opening, content } = codeBlock(info, source, (message, help) => source.lost(i, message, help))
        replaced = content !== undefined
        return [`${indent}${marks}${opening}`, ...(content === undefined ? [] : [content])]
      }
      if (i === titleLine && isTitle) return []
      const [text, open] = withoutComments(line, comment)
      comment = open
      return [proseLine(deeper ? text.replace(/^#{1,5} /, '#$&') : text, i, source)]
    })
    .join('\n')
    .trim()
}

/** Returns the indexes of heading lines, ignoring any # in code. */
function headingsIn(lines: readonly string[]): number[] {
  let fence = ''
  return lines.flatMap((line, i) => {
    const marks = FENCE.exec(line)?.[2]
    if (fence === '' && marks !== undefined) fence = marks
    else if (fence !== '' && line.trim() === fence) fence = ''
    return fence === '' && /^#{1,6} /.test(line) ? [i] : []
  })
}

/** Removes HTML comments. Also returns whether a comment continues on the next line. */
function withoutComments(line: string, within: boolean): [text: string, open: boolean] {
  const rest = within ? line.replace(/^.*?(-->|$)/, '') : line
  const open = within && !line.includes('-->')
  const text = rest.replace(/<!--.*?-->/g, '')
  return text.includes('<!--') ? [text.slice(0, text.indexOf('<!--')), true] : [text, open]
}

/**
 * Converts the info string of a fence: ```js title="src/index.js" {1,3}, or ```file:/src/index.js for the whole file.
 */
function codeBlock(
  info: string,
  source: TextSource,
  lost: (message: string, help: string) => void,
): { opening: string; content?: string } {
  const [, kind, name] = /^(file|solution):(\S+)/.exec(info) ?? []
  if (kind !== undefined && name !== undefined) {
    const text = source.read(kind as 'file' | 'solution', name.replace(/^\//, ''))
    if (text === undefined) lost(`there is no ${kind} ${name}`, 'Write the code here.')
    return { opening: languageOf(name.split('.').at(-1)!), content: (text ?? '').replace(/\n$/, '') }
  }
  const language = languageOf(/^[\w+#-]*/.exec(info)![0])
  const title = /title="([^"]+)"|^[\w+#-]*\s*\[([^\]]+)\]/.exec(info)
  const file = title && source.place((title[1] ?? title[2])!.replace(/^\.?\//, ''))
  return { opening: file ? `${language || 'text'} ${file}` : language }
}

const languageOf = (name: string): string => (checkFenceLanguage(name) ? 'text' : name)

function proseLine(line: string, i: number, source: TextSource): string {
  const [, marks, kind = '', how = ''] = /^\s*(:{3,})\s*([a-z]+)\s*(?:\{(.*)\})?\s*$/.exec(line) ?? []
  if (marks !== undefined && Object.hasOwn(CALLOUTS, kind)) {
    const title = /\btitle="([^"]*)"/.exec(how)?.[1]
    return `${marks} ${title ? `${CALLOUTS[kind]!.split(' ')[0]} ${title}` : CALLOUTS[kind]}`
  }
  const pieces = line
    .replace(/<code>([^`<]+)<\/code>/g, (_, code: string) => `\`${withoutEntities(code)}\``)
    .split(/(`+[^`]*`+)/)
  const component = pieces.find((text, at) => at % 2 === 0 && /<[A-Z][\w.]*|^(import|export) .* from /.test(text))
  if (component !== undefined)
    source.lost(i, `"${component.trim()}" is an unsupported component`, 'Rewrite it in Markdown.')
  // Code stays as it is, also within a link: meanwhile its number stands for it, between characters that no text has.
  return links(pieces.map((text, at) => (at % 2 === 1 ? `\uFDD0${at}\uFDD0` : text)).join(''), i, source).replace(
    /\uFDD0(\d+)\uFDD0/g,
    (_, at: string) => pieces[Number(at)]!,
  )
}

const ENTITIES: Record<string, string> = { lt: '<', gt: '>', quot: '"', amp: '&' }
const withoutEntities = (text: string): string =>
  text.replace(/&(lt|gt|quot|amp);/g, (_, name: string) => ENTITIES[name]!)

function links(line: string, i: number, source: TextSource): string {
  const text = line
    .replace(/<a\s[^>]*?href=(["'])(.*?)\1[^>]*>(.*?)<\/a>/g, '[$3]($2)')
    .replace(
      /(!?)\[([^\]]*)\]\(([^)\s]*)((?:\s+["'][^)]*)?)\)/g,
      (whole, image: string, words: string, address: string, title: string) => {
        if (image === '') {
          const lesson = source.lesson(address)
          return address === '' ? words : lesson === undefined ? whole : `[${words}](lesson:${lesson}${title})`
        }
        if (/^https:/.test(address)) {
          source.lost(
            i,
            'an image from another site was replaced with a link',
            "Save it in the lesson's folder: lessons must work offline.",
          )
          return `[${words || 'picture'}](${address})`
        }
        const picture = source.picture(address)
        return picture === undefined ? whole : `![${words}](${picture})`
      },
    )
  return /^\s*\[[^\]]+\]:/.test(text)
    ? text
    : text.replace(/(^|\s)(https:\/\/[^\s<>()\uFDD0]*[^\s<>().,;:!?'"*_\uFDD0])/g, '$1<$2>')
}
