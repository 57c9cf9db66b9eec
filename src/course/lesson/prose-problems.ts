import type { Token } from 'markdown-it'
import { formatCodeList } from '../../lab/problems.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import { CONTAINERS } from './markdown-containers.ts'
import { findUnreadableLine } from './diagrams.ts'
import type { MarkdownExtras } from './markdown-extras.ts'
import { fenceInfo } from './code-fences.ts'
import { placeImage } from './images.ts'
import { rewriteLink } from './links.ts'
import type { ProseOptions } from './prose-options.ts'
import { checkQuestions } from './predictions.ts'
import { countTabs } from './tabs.ts'
import { findUnsupportedSyntax, checkFenceLanguage } from './unsupported-markdown.ts'
import type { Section } from './sections.ts'

/**
 * Sets the targets of links and images, and reports mistakes that an author would otherwise see only in the page.
 */
export function checkProse(tokens: Token[], body: string, sections: readonly Section[], options: ProseOptions): void {
  checkTokens(tokens, options)
  checkClosed(tokens, body.split('\n'), options)
  checkAnchors(tokens, sections, options)
  checkQuestions(tokens, options)
}

function checkTokens(tokens: Token[], options: ProseOptions): void {
  const { file, line: firstLine, targets, problems } = options
  for (const token of tokens) {
    const line = firstLine + (token.map?.[0] ?? 0)
    const report: Report = (message, help, below = 0) =>
      void problems.push({ file, line: line + below, key: '', message, help })
    if (token.type === 'heading_open' && token.tag === 'h1') {
      report(
        'a lesson cannot have a # heading',
        'The title comes from the frontmatter. Begin with text, and use ## for the sections.',
      )
    }
    if (token.type === 'fence') checkFence(token, options, report)
    if (token.type === 'container_tabs_open' && countTabs(token) === 0)
      report('these tabs have no headings', 'Begin each tab with a heading: #### pip')
    if (/^container_\w+_open$/.test(token.type) && /\]\(\S+\)/.test(token.info.replace(/`[^`]*`/g, '')))
      report('a title cannot contain a link', 'Put the link into the text above or below.')
    if (token.type !== 'inline') continue
    if (/^:::/.test(token.content)) {
      report(
        `"${token.content.split('\n')[0]}" is not a known container`,
        `Containers: ${formatCodeList(Object.keys(CONTAINERS))}, each closed by a ::: line. To nest them, open and close the outer one with ::::.`,
      )
    }
    const stray = token.content.split('\n').findIndex((one) => /^when ?:/i.test(one.trim()))
    if (stray >= 0)
      report(
        '`when:` is only read at the top of an exercise, and below an answer of a prediction',
        'Write it in the line below ::: exercise, before the text.',
        stray,
      )
    for (const { below, message, help } of findUnsupportedSyntax(token)) report(message, help, below)
    eachChild(token, (child, below) => {
      const wrong =
        child.type === 'image'
          ? placeImage(child, options)
          : child.type === 'link_open'
            ? rewriteLink(child, targets)
            : null
      if (!wrong) return
      report(wrong.message, wrong.help, below)
      // A preview shows the text all the same, so the address must lead nowhere.
      child.attrs = child.type === 'image' ? [['alt', '']] : [['href', '#']]
    })
    hideEndsOfHiddenLinks(token)
  }
}

function hideEndsOfHiddenLinks({ children }: Token): void {
  let isHidden = false
  for (const child of children ?? []) {
    if (child.type === 'link_open') isHidden = child.hidden
    if (child.type === 'link_close') child.hidden = isHidden
  }
}

type Report = (message: string, help: string, below?: number) => void

/** Visits each part of a paragraph, with the number of lines above it. */
function eachChild(inline: Token, use: (child: Token, below: number) => void): void {
  let below = 0
  for (const child of inline.children ?? []) {
    use(child, below)
    if (child.type === 'softbreak' || child.type === 'hardbreak') below++
  }
}

/** Reports a container without a closing line, which would include everything after it, even sections. */
function checkClosed(tokens: Token[], lines: string[], { file, line, problems }: ProseOptions): void {
  const ends: number[] = []
  for (const { type, markup, map } of tokens) {
    const [, name, end] = /^container_(\w+)_(open|close)$/.exec(type) ?? []
    if (end === 'close') ends.pop()
    if (end !== 'open') continue
    const [first, last] = map!
    // The line that closes the outer container does not close an inner one.
    const isClosed = last !== ends.at(-1) && /^[\s>]*:{3,}\s*$/.test(lines[last] ?? '')
    ends.push(last)
    if (!isClosed)
      problems.push({
        file,
        line: line + first,
        key: '',
        message: `\`${markup} ${name}\` is never closed, so it includes the text after it`,
        help: 'Close it with a ::: line. To nest containers, open and close the outer one with ::::.',
      })
  }
}

/** Checks links to sections, such as `#id`. This needs the ids of all headings. */
function checkAnchors(tokens: Token[], sections: readonly Section[], { file, line, problems }: ProseOptions): void {
  for (const token of tokens) {
    eachChild(token, (child, below) => {
      const href =
        child.type === 'link_open' && child.attrGet('data-lesson') === null ? String(child.attrGet('href') ?? '') : ''
      if (
        !/^#./.test(href) ||
        sections.some(({ id, formerId }) => [id, formerId].includes(percentDecode(href.slice(1))))
      )
        return
      problems.push({
        file,
        line: line + (token.map?.[0] ?? 0) + below,
        key: '',
        message: `the link ${href} does not match any section`,
        help: `The sections: ${formatCodeList(sections.map(({ id }) => `#${id}`))}.`,
      })
    })
  }
}

function checkFence(token: Token, { targets, extras }: ProseOptions, report: Report): void {
  const { language, file } = fenceInfo(token)
  if (language === 'mermaid') return checkDiagram(token.content, extras, report)
  const wrong = checkFenceLanguage(language)
  if (wrong) report(wrong.message, wrong.help)
  if (file !== '' && !Object.hasOwn(targets.files, file)) {
    report(
      `the code names the file ${file}, which the lesson does not have`,
      `Files: ${formatCodeList(Object.keys(targets.files))}.`,
    )
  }
}

function checkDiagram(source: string, { drawDiagram }: MarkdownExtras, report: Report): void {
  try {
    const unread = findUnreadableLine(source, drawDiagram!)
    if (unread !== null)
      report(
        `"${source.split('\n')[unread]!.trim()}" draws nothing`,
        'Write a message as `client->>orders: GET /orders`, a response as `orders-->>client: 200`.',
        unread + 1,
      )
  } catch (error) {
    report(
      `this diagram cannot be drawn: ${getErrorMessage(error)}`,
      'It can begin with `flowchart LR`, `sequenceDiagram`, `stateDiagram-v2`, `classDiagram`, `erDiagram` or `xychart-beta`.',
    )
  }
}
