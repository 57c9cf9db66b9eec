import fs from 'node:fs'
import path from 'node:path'
import MarkdownIt from 'markdown-it'
import { parseSync, Visitor } from 'vite'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'

const ROOT = path.resolve(import.meta.dirname, '..')

/** Words that take -ise in British English. A general rule would reject "size" and "prize". */
const ISE =
  'apolog|author|categor|central|custom|final|general|initial|maxim|memor|minim|normal|optim|organ|parallel|priorit|' +
  'random|real|recogn|sanit|serial|special|stabil|standard|summar|synchron|util|visual'

/** What learners should not read, and what to write instead. Capitalised HTTP names are exempt. */
const RULES: readonly (readonly [RegExp, string])[] = [
  [new RegExp(`\\b(?!Unauthorized|Authorization)(?:[uU]n|de|re)?(?:${eitherCase(ISE)})iz(?:e|ing|ation)\\w*`), '-ise'],
  [/\b(?:behavior|color|favor|flavor|honor|labor|neighbor)(?:s|ed|ing|ite|al|hood)?\b/i, '-our'],
  [/\b(?:center|centered|liter|kilometer)s?\b/i, '-re'],
  [/\b(?:cancel|label|model|signal|travel)(?:ed|ing)\b/i, '-lled, -lling'],
  [/\banalyz(?:e|es|ed|ing)\b/i, 'analyse'],
  [/\b(?:a|the|its|no) license\b/i, 'licence'],
  [/\bgray\b/i, 'grey'],
  [/\b(?:an?|each|every|one|another) mail\b(?! (?:server|service|provider|client|queue))|\be-mail/i, 'email'],
  [/\b(?:the|two|three|four|all|no|of|send|sends|sent) mails\b/i, 'emails'],
  [/\ba text\b(?! (?:file|field|box|editor|message|format|column|search))/i, 'a string'],
  [/\bbelongs? into\b/i, 'belongs in'],
  [/\bsmall letters\b/i, 'lower-case letters'],
  [/\b(?:is|are) no part of\b/i, 'is not part of'],
  [/(?:^|[,.] )also if\b/i, 'even if'],
  [/\bsite with photos\b/i, 'photo site'],
  [/\binformations\b/i, 'information'],
]

function eitherCase(words: string): string {
  return words.replace(/\b[a-z]/g, (first) => `[${first}${first.toUpperCase()}]`)
}

const mistakesIn = (texts: readonly string[]): string[] =>
  texts.flatMap((text) =>
    RULES.flatMap(([pattern, better]) => {
      const found = pattern.exec(text.replace(/`[^`]*`/g, '…').replace(/\s+/g, ' '))
      return found ? [`"${found[0]}": write ${better}`] : []
    }),
  )

/** Returns the phrases in a YAML value. Sources keep the titles that their authors gave them. */
function phrasesOf(value: unknown): string[] {
  if (typeof value === 'string') return value.includes(' ') ? proseOf(value) : []
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => (key === 'sources' ? [] : phrasesOf(inner)))
}

const markdown = new MarkdownIt()

/** Returns each paragraph without its code, its former titles (`was:`), its figures' views and the text of links to other sites. */
function proseOf(source: string): string[] {
  return markdown.parse(source.replace(/^ *(was|view): .*$/gm, ''), {}).map(({ children }) => {
    let isQuoted = false
    const words = (children ?? []).map((token) => {
      if (token.type.startsWith('link_')) isQuoted = String(token.attrGet('href')).startsWith('http')
      if (token.type === 'softbreak') return ' '
      return isQuoted || token.type === 'code_inline' ? '…' : token.content
    })
    return words.join('')
  })
}

function lessonTexts(source: string): string[] {
  const [, header = '', body = source] = /^---\n([^]*?)\n---\n([^]*)$/.exec(source) ?? []
  return [...phrasesOf(parse(header)), ...proseOf(body)]
}

/** Returns JSX text, and strings of several words. Single words and hyphenated ones are usually names or CSS. */
function pageTexts(source: string, file: string): string[] {
  const texts: string[] = []
  const add = (text: unknown): void => {
    if (typeof text === 'string' && /[a-z] [a-z]/i.test(text)) texts.push(text.replace(/\S+-color\S*/g, '…'))
  }
  new Visitor({
    JSXText: ({ value }) => void texts.push(value),
    Literal: ({ value }) => add(value),
    TemplateLiteral: ({ quasis }) => add(quasis.map(({ value }) => value.cooked).join('…')),
  }).visit(parseSync(file, source).program)
  return texts
}

function mistakesInFiles(pattern: string, textsOf: (source: string, file: string) => string[]): string[] {
  const files = fs.globSync(pattern, { cwd: ROOT })
  expect(files).not.toEqual([])
  return files.flatMap((file) =>
    mistakesIn(textsOf(fs.readFileSync(path.join(ROOT, file), 'utf8'), file)).map((mistake) => `${file}: ${mistake}`),
  )
}

describe('British spelling and idiomatic English', () => {
  it('in the lessons', () => expect(mistakesInFiles('lessons/*/*/lesson.md', lessonTexts)).toEqual([]))

  it('in the glossary, the openings of the parts and the hints of mutants', () => {
    const pattern = 'lessons/{glossary.yaml,*/module.yaml,*/*/mutants/*/mutant.yaml}'
    expect(mistakesInFiles(pattern, (source) => phrasesOf(parse(source)))).toEqual([])
  })

  it('in the page', () => expect(mistakesInFiles('src/{page,views}/**/*.{ts,tsx}', pageTexts)).toEqual([]))

  it('in the README and the changelog', () => expect(mistakesInFiles('*.md', proseOf)).toEqual([]))

  it('finds mistakes in prose, across lines and in JSX', () => {
    expect(mistakesIn(lessonTexts('---\ntitle: Send a mail\n---\nThat belongs\ninto a table. Recognize it.'))).toEqual([
      '"a mail": write email',
      '"Recognize": write -ise',
      '"belongs into": write belongs in',
    ])
    expect(mistakesIn(pageTexts('<p title="Its color">Canceled</p>', 'a.tsx'))).toHaveLength(2)
  })

  it('leaves code, HTTP names and the titles of sources alone', () => {
    const text = 'A mail server, `color`, 401 Unauthorized, [Behavior](https://a.example).\n\n```\ncolor = 1\n```'
    expect(mistakesIn(lessonTexts(text))).toEqual([])
  })
})
