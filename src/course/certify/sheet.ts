import { encode } from 'uqr'
import type { EmblemColours } from './emblem.ts'
import { escapeUntrusted } from './html-page.ts'

/** What a certificate shows, whether it is signed or of self-study. certificate.css lays it out. */
export interface Sheet {
  /** `logo` is a data: URL. `mark` stands out beside the name. */
  issuer: { name: string; logo?: string | undefined; mark?: string }
  heading: string
  holder: string
  verb: string
  title: string
  facts: string[]
  list: { heading: string; items: { name: string; value?: string }[] }
  /** The lines at the foot. A `picture`, as a data: URL, replaces the value. */
  lines: { value: string; label: string; picture?: string }[]
  /** Paragraphs before the conditions. */
  notes?: { heading: string; text: string }[]
  conditions: string
  /** An SVG element. */
  emblem: string
  colours: EmblemColours
  /** `address` goes into the QR code, and `place` is printed. Null for a preview. */
  verify: { address: string; label: string; number: string; place: string } | null
}

export const listSmallPrint = ({ notes = [], conditions }: Sheet): NonNullable<Sheet['notes']> => [
  ...notes,
  { heading: 'Conditions', text: conditions },
]

export function sheetHtml(sheet: Sheet): string {
  const { issuer, holder, title } = sheet
  const logo = issuer.logo ? `<img src="${issuer.logo}" alt="">` : ''
  const mark = issuer.mark ? `<span class="mark">${escapeUntrusted(issuer.mark)}</span>` : ''
  return `<div class="paper"><div class="sheet"><div class="text">
<p class="issuer">${logo}<bdi>${escapeUntrusted(issuer.name)}</bdi>${mark}</p>
<div><h1>${escapeUntrusted(sheet.heading)}</h1>
<p class="link">This certifies that</p>
<p class="holder" style="--size: ${sizeFor(holder, 22)}"><bdi>${escapeUntrusted(holder)}</bdi></p>
<p class="link">${escapeUntrusted(sheet.verb)}</p>
<p class="title" style="--size: ${sizeFor(title, 38)}"><bdi>${escapeUntrusted(title)}</bdi></p>
<p class="facts">${sheet.facts.map((fact) => `<span>${escapeUntrusted(fact)}</span>`).join(' ')}</p></div>
${listHtml(sheet.list)}
<div><div class="signed">${sheet.lines.map(lineHtml).join('\n')}</div>
${listSmallPrint(sheet).map(noteHtml).join('\n')}</div>
</div>
<aside>${ribbon(sheet.colours)}<div class="emblem">${sheet.emblem}</div>
${sheet.verify === null ? '<p class="preview">Preview</p>' : verifyHtml(sheet.verify)}</aside>
</div></div>`
}

/**
 * Shrinks the element `.text` until it fits. Fonts differ from one computer to the next, so only the browser can tell.
 * A certificate's file contains this function's source, so it must use nothing outside itself.
 */
export function fitText(text: HTMLElement): void {
  for (let percent = 100; percent >= 40; percent -= 2) {
    text.style.setProperty('--fit', String(percent / 100))
    const room = text.getBoundingClientRect().bottom - Number.parseFloat(getComputedStyle(text).paddingBottom)
    if (text.lastElementChild!.getBoundingClientRect().bottom <= room + 0.5) break
  }
}

/** The script of a certificate's file, whose first button prints it. */
export const SHEET_SCRIPT = `
const fit = () => (${fitText.toString()})(document.querySelector('.text'))
fit()
addEventListener('load', fit)
addEventListener('resize', fit)
matchMedia('print').addEventListener('change', fit)
document.querySelector('button').addEventListener('click', () => print())
`

/** Text of more than `room` characters is set smaller, down to a size at which it gets a second line. */
const sizeFor = (text: string, room: number): string => Math.max(0.58, Math.min(1, room / text.length)).toFixed(2)

function listHtml({ heading, items }: Sheet['list']): string {
  if (items.length === 0) return ''
  const rows = items.map(
    ({ name, value }) => `<li>${escapeUntrusted(name)}${value ? `<span>${escapeUntrusted(value)}</span>` : ''}</li>`,
  )
  return `<div><h2>${escapeUntrusted(heading)}</h2><ul>${rows.join('')}</ul></div>`
}

const noteHtml = ({ heading, text }: NonNullable<Sheet['notes']>[number]): string =>
  `<p class="conditions"><b>${escapeUntrusted(heading)}.</b> ${escapeUntrusted(text)}</p>`

const lineHtml = ({ value, label, picture }: Sheet['lines'][number]): string =>
  `<div><p class="value">${picture ? `<img src="${picture}" alt="Signature">` : escapeUntrusted(value)}</p>` +
  `<p class="label">${escapeUntrusted(label)}</p></div>`

const verifyHtml = ({ address, label, number, place }: NonNullable<Sheet['verify']>): string =>
  `<a class="verify" href="${escapeUntrusted(address)}">${qrCode(address)}${escapeUntrusted(label)}<b>${escapeUntrusted(number)}</b>
Verify at ${escapeUntrusted(place.replace('https://', '')).replaceAll('/', '/<wbr>')}</a>`

function qrCode(address: string): string {
  const { data, size } = encode(address, { ecc: 'M', border: 4 })
  const modules = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')))
  return (
    `<svg viewBox="0 0 ${size} ${size}" role="img" aria-label="QR code" shape-rendering="crispEdges">` +
    `<path fill="#1c2029" d="${modules.join('')}"/></svg>`
  )
}

/** The ribbon behind the emblem, with fine interlaced waves as on a banknote. */
function ribbon({ main, deep }: EmblemColours): string {
  const waves = Array.from({ length: 36 }, (_, i) => {
    const [x, swing] = [(i >> 1) * 14 - 19, i % 2 === 0 ? 42 : -42]
    return `M${x} 0q${swing} 45 0 90t0 90t0 90t0 90t0 90`
  })
  return `<svg class="ribbon" viewBox="0 0 200 420" preserveAspectRatio="none" aria-hidden="true">
<clipPath id="inside"><path id="hem" d="M8 -2H192V358L100 409L8 358Z"/></clipPath>
<path d="M0 0H200V363L100 418L0 363Z" fill="${deep}"/>
<g fill="none"><path d="${waves.join('')}" stroke="${main}" stroke-width=".8" clip-path="url(#inside)"/>
<use href="#hem" stroke="#e2c488" stroke-width=".9"/></g></svg>`
}
