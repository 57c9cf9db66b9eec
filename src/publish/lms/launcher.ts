import { escapeHtml } from '../../lib/escape-html.ts'
import { isSecureAddress, PLATFORM_PAGE, type LauncherSettings } from '../../contract/lms-launcher.ts'
import { UsageError } from '../../contract/usage-error.ts'

/** The script's name, in the page for any course and in a package. */
export const LAUNCHER_SCRIPT = 'launcher.js'

/** Returns the page of a package that opens a hosted site in a frame. */
export function launcherPage(title: string, settings: LauncherSettings): string {
  const page = escapeHtml(new URL(PLATFORM_PAGE, settings.site).href)
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)}</title>
<style>
  body { margin: 0; font: 1rem/1.5 system-ui, sans-serif }
  iframe, main { position: fixed; inset: 0; box-sizing: border-box; width: 100%; height: 100%; border: 0 }
  main { padding: 2rem max(1rem, 50% - 20rem); background: Canvas; overflow: auto; overflow-wrap: anywhere }
  h1 { font-size: 1.25rem }
</style>
</head>
<body>
<iframe id="site" title="${escapeHtml(title)}" referrerpolicy="origin" allow="clipboard-read; clipboard-write; fullscreen"></iframe>
<main id="opening">
  <h1>Opening ${escapeHtml(title)}…</h1>
  <noscript>This course needs JavaScript. Please switch it on and reload.</noscript>
  <div id="trouble" role="alert" hidden>
    <p>The course's site has not responded. Check your connection, and reload this page.</p>
    <p>If that does not help, ask your instructor to check that:</p>
    <ul>
      <li><code>${page}</code> exists, and does not redirect to another host. A site has this page only if it was built with <code>--allow-platform</code>.</li>
      <li>The site's host allows other sites to show it in a frame (<code>X-Frame-Options</code>, <code>frame-ancestors</code>).</li>
    </ul>
  </div>
</main>
<script type="application/json" id="settings">${JSON.stringify(settings).replaceAll('<', '\\u003c')}</script>
<script src="${LAUNCHER_SCRIPT}"></script>
</body>
</html>
`
}

function addressOf(flag: string, given: string): URL {
  const text = given.trim()
  if (!isSecureAddress(text) || text.includes('*')) {
    const example = `https://${text.replace(/^\w+:\/\/|\*\.?/g, '') || 'school.example'}`
    throw new UsageError(`${flag} ${given}: use a complete https address without wildcards, such as ${example}`)
  }
  return new URL(text)
}

/** Returns the address of a site's folder, from any address of its page. */
export function siteAddress(given: string): string {
  const { origin, pathname } = addressOf('--hosted-at', given)
  return origin + pathname.replace(/[^/]*\.html?$/, '').replace(/\/?$/, '/')
}

/** Returns the origin of a learning platform, from the address of any of its pages. */
export const platformOrigin = (given: string): string => addressOf('--allow-platform', given).origin
