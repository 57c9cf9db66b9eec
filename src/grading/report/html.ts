import { parseHex, toHex } from '../../course/lesson/colour.ts'
import { fitAccentToTheme } from '../../course/lesson/palette.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { escapeMarkup } from '../result-formats.ts'
import { STYLE } from './style.ts'

/** Markup that is safe as it is. Only `html` makes it, so any other text is escaped on its way into a page. */
export class Html {
  readonly text: string

  private constructor(text: string) {
    this.text = text
  }

  static of(strings: TemplateStringsArray, ...values: Part[]): Html {
    return new Html(strings.reduce((text, string, i) => text + render(values[i - 1]) + string))
  }
}

export type Part = Html | string | number | false | undefined | readonly Part[]

function render(part: Part): string {
  if (part instanceof Html) return part.text
  if (typeof part === 'object') return part.map(render).join('')
  return part === false || part === undefined ? '' : escapeMarkup(escapeBidi(String(part)))
}

export const html = Html.of

export const joinHtml = (parts: readonly Part[], separator: Part): Part[] =>
  parts.flatMap((part, i) => (i === 0 ? [part] : [separator, part]))

/** A course's name and colour. */
export interface ReportBranding {
  title: string
  colour?: string
}

/**
 * A whole page, which needs no network and may run no script. `up`: the address of the class's page, if it should link
 * to it.
 */
export function page(look: ReportBranding, title: string, body: Part, up?: string): string {
  const course = look.title || 'Faultline'
  const head = html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${title} · ${course}</title>`
  const rest = html`</head>
<body><header><b>${course}</b>${up !== undefined && html`<a href="${up}">Class results</a>`}</header>
<main>${body}</main></body></html>\n`
  return `${head.text}<style>${STYLE}${accentOf(look.colour)}</style>${rest.text}`
}

function accentOf(hex: string | undefined): string {
  const colour = hex === undefined ? null : parseHex(hex)
  return colour
    ? `:root{--accent:light-dark(${toHex(fitAccentToTheme('light', colour))},${toHex(fitAccentToTheme('dark', colour))})}`
    : ''
}

/** A table that scrolls sideways by itself on a narrow screen. A heading in an array is that of a column of numbers. */
export function table(
  label: string,
  headings: readonly (string | [string])[],
  rows: readonly Part[],
  foot?: Part,
): Html {
  const head = headings.map((one) => html`<th scope="col"${typeof one !== 'string' && html` class="n"`}>${one}</th>`)
  return html`<div class="scroll" role="region" tabindex="0" aria-label="${label}"><table><thead><tr>${head}</tr></thead>
<tbody>${joinHtml(rows, '\n')}</tbody>${foot !== undefined && html`<tfoot>${foot}</tfoot>`}</table></div>`
}

export const tag = (kind: 'good' | 'warn' | 'bad' | 'plain', text: string): Html =>
  html`<span class="tag ${kind}">${text}</span>`

export const percent = (share: number): string => `${Math.round(share * 100)}%`

/** Hints mark code with backticks. */
export const renderInlineCode = (text: string): Part =>
  text.split(/`([^`\n]+)`/).map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`))
