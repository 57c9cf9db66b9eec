import {
  decryptBadge,
  numberInPdf,
  computeCertificateNumber,
  parseNumber,
  publishedPath,
} from './certificate-number.ts'
import { checkBadge, checkEmail, type Badge, type TrustedIssuer } from './check-badge.ts'
import { renderEmblemSvg, type EmblemColours } from './emblem.ts'
import { extractBadgeToken } from './extract-token.ts'
import { toEngraving, listBadgeFacts, longDate, chooseAwardVerb, withoutBidi } from './wording.ts'

/** The script of the verifier's page. verifier-page.ts joins it with the files above, and drops the imports. */

const byId = <T extends HTMLElement>(id: string): T => document.getElementById(id) as T
const settings = JSON.parse(byId('settings').textContent) as { issuer: TrustedIssuer; colours: EmblemColours }

function element(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag)
  made.className = className
  made.append(...children.map((child) => (typeof child === 'string' ? withoutBidi(child) : child)))
  return made
}

const isolated = (text: string): HTMLElement => element('bdi', '', text)

const verdict = (kind: 'genuine' | 'invalid' | 'unknown', headline: string, ...details: string[]): HTMLElement =>
  element('div', `verdict ${kind}`, element('h2', '', headline), ...details.map((detail) => element('p', '', detail)))

const section = (heading: string, ...content: Node[]): HTMLElement =>
  element('section', '', element('h3', '', heading), ...content)

function emailForm(badge: Badge): HTMLElement {
  const form = byId<HTMLTemplateElement>('email-form').content.firstElementChild!.cloneNode(true) as HTMLFormElement
  const [input, output] = [form.querySelector('input')!, form.querySelector('output')!]
  input.addEventListener('input', () => output.replaceChildren())
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    void checkEmail(badge, input.value).then(({ matches, message }) => {
      output.className = matches ? 'genuine' : 'invalid'
      output.textContent = `${matches ? '\u2713' : '\u2717'} ${message}`
    })
  })
  return form
}

function card(badge: Badge, number: string, isGenuine: boolean): HTMLElement {
  const emblem = element('div', 'emblem')
  emblem.innerHTML = renderEmblemSvg(toEngraving(badge), settings.colours)
  const summary = element(
    'div',
    '',
    element('p', 'holder', isolated(badge.learner)),
    element('p', 'quiet', isGenuine ? chooseAwardVerb(badge) : 'was issued a badge for'),
    element('p', 'title', isolated(badge.name)),
    element('p', 'quiet facts', ...listBadgeFacts(badge).map((fact) => element('span', '', fact))),
    element(
      'p',
      'quiet facts',
      element('span', '', 'Issued by ', isolated(badge.issuer)),
      element('span', '', longDate(badge.date)),
    ),
    element('p', 'quiet number', number),
  )
  const head = element('div', 'summary', emblem, summary)
  if (!isGenuine) return element('article', 'card void', head)
  const rows = badge.results.map(({ name, value }) =>
    element('tr', '', element('td', '', name), element('td', '', value)),
  )
  const results = element('details', '', element('summary', '', 'Points'), element('table', '', ...rows))
  results.toggleAttribute('open', rows.length <= 12)
  const skills = badge.isExam ? [] : badge.skills.map((skill) => element('li', '', skill))
  return element(
    'article',
    'card',
    head,
    ...(skills.length > 0 ? [section('Skills', element('ul', 'skills', ...skills))] : []),
    section('Conditions', element('p', '', badge.conditions)),
    element('section', '', results),
    ...(badge.email ? [section('Holder', emailForm(badge))] : []),
  )
}

async function ofToken(token: string): Promise<HTMLElement[]> {
  const { problems, notes, badge } = await checkBadge(token, [settings.issuer], new Date())
  const isGenuine = problems.length === 0
  const answer = isGenuine
    ? verdict(
        'genuine',
        'This certificate is genuine.',
        ['Its signature is valid, and it has not been revoked.', ...notes].join(' '),
      )
    : verdict('invalid', 'This certificate is not valid.', ...problems)
  return badge ? [answer, card(badge, await computeCertificateNumber(token), isGenuine)] : [answer]
}

async function ofNumber(number: string): Promise<HTMLElement[]> {
  const response = location.protocol === 'file:' ? null : await fetch(await publishedPath(number)).catch(() => null)
  if (response === null || response.status >= 500) {
    return [
      verdict(
        'unknown',
        'The number could not be looked up.',
        "A look-up needs the issuer's website. Try again there, or choose the badge's file, which works offline.",
      ),
    ]
  }
  const token = await decryptBadge(new Uint8Array(await response.arrayBuffer()), number)
  return token === null
    ? [
        verdict(
          'unknown',
          `No certificate has the number ${number}.`,
          'Check it for typing mistakes. If the certificate is new, its issuer may not have published it yet.',
        ),
      ]
    : ofToken(token)
}

async function ofText(text: string): Promise<HTMLElement[]> {
  const [number, token] = [parseNumber(text), extractBadgeToken(new TextEncoder().encode(text))]
  if (number !== null) return ofNumber(number)
  if (token !== null) return ofToken(token)
  // Certificates without a number show the badge's id.
  const [id] = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/.exec(text.toLowerCase()) ?? []
  const reason = id === undefined ? undefined : settings.issuer.revoked.badges[`urn:uuid:${id}`]
  if (reason !== undefined) {
    return [verdict('invalid', 'This certificate is not valid.', `The issuer has revoked this badge: ${reason}`)]
  }
  return [
    verdict(
      'unknown',
      'This is not a certificate number.',
      id === undefined
        ? 'A number has four groups of five letters and digits. It is printed below the QR code.'
        : "It looks like a badge's id, which is not enough to verify it. Choose the badge's file instead.",
    ),
  ]
}

async function ofFile(file: File): Promise<HTMLElement[]> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  const [token, number] = [extractBadgeToken(bytes), numberInPdf(bytes)]
  return token === null && number !== null ? ofNumber(number) : ofToken(token ?? '')
}

let latest = 0

/** A slow answer must not replace the answer to a later question. */
async function show(answer: () => Promise<HTMLElement[]>): Promise<void> {
  const mine = ++latest
  byId('result').replaceChildren()
  const shown = isSecureContext
    ? await answer()
    : [verdict('unknown', 'This page cannot verify anything over http://.', 'Open it with https:// instead.')]
  if (mine !== latest) return
  byId('result').replaceChildren(...shown)
  scrollTo(0, 0)
}

function showAddressed(): void {
  if (location.hash.length > 1) void show(() => ofText(location.hash.slice(1)))
}

byId('by-number').addEventListener('submit', (event) => {
  event.preventDefault()
  void show(() => ofText(byId<HTMLInputElement>('number').value))
})
byId('file').addEventListener('change', () => {
  const [file] = byId<HTMLInputElement>('file').files ?? []
  if (file) void show(() => ofFile(file))
})
addEventListener('hashchange', showAddressed)
showAddressed()
