import { buildVerifyUrl, computeCertificateNumber } from '../../course/certify/certificate-number.ts'
import { readToken, type Badge } from '../../course/certify/check-badge.ts'
import { bakeSvg } from '../../course/certify/bake-badge.ts'
import { escapeUntrusted } from '../../course/certify/html-page.ts'
import { SHEET_SCRIPT, sheetHtml, type Sheet } from '../../course/certify/sheet.ts'
import { toEngraving, listBadgeFacts, fullTitle, longDate, chooseAwardVerb } from '../../course/certify/wording.ts'
import { htmlPage } from './html.ts'
import type { Branding, IssuerSettings } from './issuer-settings.ts'

/** Returns a badge as a page to print. What it says of the holder and their work is read from the signed badge. */
export async function certificatePage(token: string, settings: IssuerSettings, branding: Branding): Promise<string> {
  const { badge } = readToken(token)!
  const { colours, logo } = branding
  const number = await computeCertificateNumber(token)
  const address = buildVerifyUrl(settings.url, number)
  const sheet = sheetHtml({
    issuer: { name: badge.issuer, logo: logo?.dataUrl },
    heading: `Certificate of ${badge.isExam ? 'achievement' : 'completion'}`,
    holder: badge.learner,
    verb: chooseAwardVerb(badge),
    title: badge.name,
    facts: listBadgeFacts(badge),
    list: skillsOf(badge),
    lines: [...signatureOf(settings, branding), { value: longDate(badge.date), label: 'Date of issue' }],
    conditions: badge.conditions,
    emblem: bakeSvg(token, toEngraving(badge), colours),
    colours,
    verify: { address, label: 'Certificate number', number, place: settings.url },
  })
  const body = `
<nav aria-label="Actions"><button>Print or save as PDF</button>
<a href="${escapeUntrusted(linkedInAddress(badge, number, address))}" rel="noreferrer">Add to LinkedIn</a>
<a href="${escapeUntrusted(address)}">Verify online</a></nav>
<main>${sheet}</main>`
  const title = `${badge.learner} – ${fullTitle(badge)}`
  return htmlPage({ title, stylesheet: 'certificate.css', colours, body, script: SHEET_SCRIPT })
}

/** Badges without skills list their results instead, if there is room. */
function skillsOf({ skills, results, isExam }: Badge): Sheet['list'] {
  const items = isExam || (skills.length === 0 && results.length <= 12) ? results : skills.map((name) => ({ name }))
  return { heading: skills.length > 0 ? 'Skills' : 'Points', items }
}

function signatureOf({ signatory }: IssuerSettings, { signature }: Branding): Sheet['lines'] {
  if (!signatory) return []
  const { name, title } = signatory
  return signature
    ? [{ value: name, picture: signature.dataUrl, label: title ? `${name}, ${title}` : name }]
    : [{ value: name, label: title ?? 'For the issuer' }]
}

/** LinkedIn's "Add to Profile" link, which opens its form for a certification with these fields filled in. */
function linkedInAddress(badge: Badge, number: string, address: string): string {
  const fields = {
    startTask: 'CERTIFICATION_NAME',
    name: fullTitle(badge),
    organizationName: badge.issuer,
    issueYear: Number(badge.date.slice(0, 4)),
    issueMonth: Number(badge.date.slice(5, 7)),
    certUrl: address,
    certId: number,
  }
  const query = Object.entries(fields).map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
  return `https://www.linkedin.com/profile/add?${query.join('&')}`
}
