import type { Token } from 'markdown-it'
import { findClosestName } from '../../lab/problems.ts'
import { LANGUAGES } from './highlight.ts'

/** A problem in the text. `below` counts lines from the token's first line. */
export interface Finding {
  below: number
  message: string
  help: string
}

const TAGS =
  'a|abbr|audio|b|br|center|code|details|div|em|font|h[1-6]|hr|i|iframe|img|kbd|li|mark|ol|p|picture|script|small|span|strong|style|sub|summary|sup|svg|table|td|th|tr|u|ul|video'

/** Markdown that other sites support but that this page would show as plain text. */
const FOREIGN: { found: RegExp; what: string; help: string }[] = [
  {
    found: /\[\^[^\]\s]+\]/,
    what: 'undefined footnotes',
    help: 'Add a line at the end of the lesson that begins with the same mark and a colon: [^1]: ...',
  },
  {
    found: /\$\$[^$]+\$\$|\$\\[a-zA-Z]+[^$]*\$/,
    what: 'formulas',
    help: 'Write it in plain characters, such as 2ⁿ × 100 ms, or as `code`.',
  },
  {
    found: new RegExp(`</?(${TAGS})(\\s[^<>]*)?/?>`, 'i'),
    what: 'HTML',
    help: 'Write it as Markdown, or as `code` if you mean the tag itself.',
  },
  {
    found: /https:\/\/[^\s)]+/,
    what: 'bare URLs as links',
    help: 'Write [words](https://...), or <https://...>.',
  },
]
const AT_START: typeof FOREIGN = [
  { found: /^\[[ xX]\]\s/, what: 'task lists', help: 'Write an ordinary list, and put tasks in ::: exercise.' },
  { found: /^\[!\w+\]/, what: 'alerts such as [!NOTE]', help: 'Write ::: tip or ::: warning, closed by a line :::.' },
]

/** Checks text only, not code. */
export function findUnsupportedSyntax(inline: Token): Finding[] {
  const found: Finding[] = []
  const seen = new Set<string>()
  const look = (text: string, below: number, kinds: typeof FOREIGN): void => {
    for (const { found: pattern, what, help } of kinds) {
      const written = pattern.exec(text)?.[0]
      if (written === undefined || seen.has(what)) continue
      seen.add(what)
      found.push({ below, message: `lessons do not support ${what}: "${written.trim()}" would appear as text`, help })
    }
  }
  look(inline.content, 0, AT_START)
  // The text is split at each character that could have a meaning in Markdown, so the pieces are joined first.
  let [text, below, links] = ['', 0, 0]
  const flush = (): void => {
    look(text, below, FOREIGN)
    text = ''
  }
  for (const child of inline.children ?? []) {
    links += child.type === 'link_open' ? 1 : child.type === 'link_close' ? -1 : 0
    if (child.type === 'text' && links === 0) text += child.content
    else flush()
    if (child.type === 'softbreak' || child.type === 'hardbreak') below++
  }
  flush()
  return found
}

/** Reports a misspelt language, whose code would have no colours, or a formula, which would not be rendered. */
export function checkFenceLanguage(language: string): Omit<Finding, 'below'> | null {
  if (language === 'math')
    return {
      message: 'lessons do not support formulas: this would appear as text',
      help: 'Write it in plain characters, such as 2ⁿ × 100 ms.',
    }
  const near = LANGUAGES.includes(language) || language === '' ? null : findClosestName(language, LANGUAGES)
  return near === null ? null : { message: `\`${language}\` is an unknown language`, help: `Did you mean ${near}?` }
}
