import { decodeText } from '../../../contract/decode-text.ts'
import { escapeUntrusted, singleFilePage } from '../html-page.ts'
import { SHEET_SCRIPT, sheetHtml } from '../sheet.ts'
import { damagedEvidenceError, EvidenceError, FORMAT, parseEvidence, type Evidence } from './evidence.ts'
import { COLOURS, buildSelfStudySheet, verifierAddress } from './certificate-sheet.ts'

/** In bytes. The solutions of a course of fifty lessons take less than one megabyte. */
export const MAX_CERTIFICATE_BYTES = 20_000_000

/** [A14] Returns one HTML file that shows the certificate and carries its evidence. `css` is certificate.css. */
export function writeCertificate(evidence: Evidence, css: string): string {
  const address = escapeUntrusted(verifierAddress(evidence.site, evidence.fingerprint))
  // `</script>` would end the element, so the data must not contain any <.
  const json = JSON.stringify(evidence, null, 1).replaceAll('<', '\\u003c')
  const body = `
<nav aria-label="Actions"><button>Print or save as PDF</button>
<a href="${address}">Verify this certificate</a></nav>
<main>${sheetHtml(buildSelfStudySheet(evidence))}</main>
<footer><p><b>This file contains the work behind the certificate.</b> To verify it, open the course’s site with “Verify
this certificate”, and choose this file there. You can read the work, and your own browser grades it again.</p>
<p>A printout or a PDF does not contain the work. Keep this file, and send it along.</p></footer>
<script type="application/json" id="${FORMAT}">${json}</script>`
  const title = `${evidence.name} – ${evidence.title}`
  return singleFilePage({ title, css, colours: COLOURS, body, script: SHEET_SCRIPT })
}

const OPENING = new RegExp(`<script\\s[^<>]{0,100}id="${FORMAT}"[^<>]{0,100}>`)

/** [A15] Reads a saved certificate. It is only searched as text, never run or shown. Throws an EvidenceError. */
export function readCertificate(bytes: Uint8Array): Evidence {
  if (bytes.length > MAX_CERTIFICATE_BYTES)
    throw unrelated(`This file is larger than ${MAX_CERTIFICATE_BYTES / 1e6} MB, so it cannot be a certificate.`)
  const html = decodeText(bytes)
  const opening = OPENING.exec(html)
  if (opening === null) throw withoutEvidence(html)
  const from = opening.index + opening[0].length
  const to = html.indexOf('</script', from)
  if (to < 0) throw damagedEvidenceError('the file is truncated')
  const evidence = parseEvidence(html.slice(from, to))
  const shown = html.slice(html.indexOf('<main'), html.lastIndexOf('</main'))
  if (textIn(shown) === textIn(sheetHtml(buildSelfStudySheet(evidence)))) return evidence
  throw new EvidenceError(
    'refused',
    'The certificate in this file does not match its evidence: its name, score or other text was changed.',
  )
}

const unrelated = (why: string): EvidenceError =>
  new EvidenceError('unrelated', `${why} Choose the .html file that “Save the certificate” made.`)

function withoutEvidence(text: string): EvidenceError {
  if (text.startsWith('%PDF')) return unrelated('A PDF shows the certificate, but does not contain the work.')
  if (text.includes('Certificate of self-study')) return damagedEvidenceError('it is missing from the file')
  if (text.includes('verify.html#'))
    return new EvidenceError('unrelated', 'This is a signed certificate. Verify it at the address that it shows.')
  return unrelated('This file is not a certificate of self-study.')
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' }

/** The text of some HTML, without what changes when a browser or an editor saves it again: spaces and entities. */
const textIn = (html: string): string =>
  html
    .replace(/<[^<>]*>/g, '')
    .replace(
      /&(amp|lt|gt|quot|nbsp|#\d{1,5});/g,
      (_all, name: string) => ENTITIES[name] ?? String.fromCharCode(Number(name.slice(1))),
    )
    .replace(/\s/g, '')
