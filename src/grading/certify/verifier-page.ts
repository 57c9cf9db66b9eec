import type { TrustedIssuer } from '../../course/certify/check-badge.ts'
import { withoutTypes } from '../../course/lesson/strip-types.ts'
import { escapeUntrusted } from '../../course/certify/html-page.ts'
import { htmlPage, readCertifySource } from './html.ts'
import type { Branding, IssuerSettings } from './issuer-settings.ts'

/** These files import only each other. They share one scope in the page, so their top-level names must differ. */
const PARTS = [
  'check-badge.ts',
  'extract-token.ts',
  'certificate-number.ts',
  'lettering.ts',
  'emblem.ts',
  'wording.ts',
  'verifier-ui.ts',
]

export interface PublicIssuer {
  settings: IssuerSettings
  branding: Branding
  trusted: TrustedIssuer
}

/**
 * Returns the page that verifies an issuer's badges. It contains the command's own code, the issuer's keys and its list
 * of revoked badges, so it verifies a badge's file offline too.
 */
export async function verifierPage({ settings: { name, email }, branding, trusted }: PublicIssuer): Promise<string> {
  const { colours, logo } = branding
  const sources = await Promise.all(PARTS.map(readCertifySource))
  const script = sources.map((source) => withoutTypes(source).replace(/^import [^']*'.*$|^[ \t]+$/gm, '')).join('\n')
  // `</script>` would end the script, so the data must not contain any <.
  const settings = JSON.stringify({ issuer: trusted, colours }).replaceAll('<', '\\u003c')
  const contact =
    email === undefined
      ? ''
      : ` For questions, contact <a href="mailto:${escapeUntrusted(email)}">${escapeUntrusted(email)}</a>.`
  const body = `
<header><div>${logo ? `<img src="${logo.dataUrl}" alt="">` : ''}<h1>${escapeUntrusted(name)}</h1>
<p>Certificate verification</p></div></header>
<main>
<div id="result" role="status"></div>
<div class="card">
<div><h2>Verify a certificate</h2>
<p class="quiet">Find out whether <bdi>${escapeUntrusted(name)}</bdi> issued it, to whom, and whether it is still valid.</p>
<noscript><p>This page needs JavaScript.</p></noscript></div>
<form id="by-number"><label for="number">Certificate number</label>
<div class="field"><input id="number" required placeholder="XXXXX-XXXXX-XXXXX-XXXXX" autocomplete="off"
spellcheck="false"><button>Verify</button></div>
<p class="hint">It is printed below the QR code. You can also paste the text of a .jwt file.</p></form>
<div><label for="file">Or choose a badge or a certificate</label>
<input id="file" type="file" accept=".svg,.png,.jwt,.jws,.txt,.html,.pdf">
<p class="hint">SVG, PNG, JWT, HTML or PDF. The file stays on your device.</p></div>
</div>
</main>
<footer>Each certificate is backed by a signed Open Badge 3.0, which your browser verifies.${contact}</footer>
<template id="email-form"><form><label for="email">Check an email address</label>
<div class="field"><input id="email" type="email" required><button>Check</button></div>
<output></output><p class="hint">The badge stores only a hash of its holder's address. What you type is not sent
anywhere.</p></form></template>
<script type="application/json" id="settings">${settings}</script>`
  return htmlPage({ title: `Verify a certificate from ${name}`, stylesheet: 'verifier.css', colours, body, script })
}
