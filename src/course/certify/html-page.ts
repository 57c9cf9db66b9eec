import { sha256 } from '@noble/hashes/sha2.js'
import { toBase64 } from '../../lib/base64.ts'
import { escapeHtml } from '../../lib/escape-html.ts'
import { withoutBidi } from './wording.ts'

/** Other people's text, safe for HTML. */
export const escapeUntrusted = (text: string): string => escapeHtml(withoutBidi(text))

/** `main` and `deep` can be read on white, and `light` on a dark page. */
export interface Colours {
  main: string
  deep: string
  light: string
}

export interface HtmlPage {
  title: string
  css: string
  colours: Colours
  body: string
  script: string
}

export const formatColourVariables = ({ main, deep, light }: Colours): string =>
  `--main: ${main}; --deep: ${deep}; --light: ${light};`

/** Returns a page in a single file, which can run only its own script and reach only its own host. */
export function singleFilePage({ title, css, colours, body, script }: HtmlPage): string {
  // Browsers hash a script after they have normalised its line endings.
  const hash = toBase64(sha256(new TextEncoder().encode(script.replaceAll('\r\n', '\n'))))
  const policy = `default-src 'none'; style-src 'unsafe-inline'; img-src data:; connect-src 'self'; script-src 'sha256-${hash}'`
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeUntrusted(title)}</title>
<style>:root { ${formatColourVariables(colours)} }
${css}</style></head>
<body>${body}
<script type="module">${script}</script>
</body></html>
`
}
