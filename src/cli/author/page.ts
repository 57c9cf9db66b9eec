import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { withoutTypes } from '../../course/lesson/strip-types.ts'

const VIEW = 'view.ts'
const THEME = `document.documentElement.dataset.theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'`

const STYLE = `
body{display:grid;grid-template-columns:minmax(320px,26rem) 1fr;height:100vh;margin:0;overflow:hidden}
#side{overflow:auto;padding:var(--space-4);border-right:1px solid var(--line);font-size:var(--text-md)}
#side h1{font-size:var(--text-lg);margin:0}#side h2{font-size:var(--text-md);margin:var(--space-5) 0 var(--space-2)}
#standing{color:var(--text-soft)}
iframe{width:100%;height:100%;border:0}
details{border-top:1px solid var(--line);padding:var(--space-2) 0}summary{cursor:pointer;overflow-wrap:anywhere}
.read{border-left:2px solid var(--accent);margin:var(--space-2) 0;padding-left:var(--space-3);overflow-wrap:anywhere}
.said{color:var(--text-soft)}.ok{color:var(--healthy)}.wrong{color:var(--failed)}
.problem{color:var(--failed);white-space:pre-wrap;overflow-wrap:anywhere;font-family:var(--mono);font-size:var(--text-sm)}
dt{margin-top:var(--space-2)}dd{margin:0;overflow-wrap:anywhere}
@media(max-width:800px){body{grid-template-columns:1fr;grid-template-rows:1fr 1fr}}`

/** Returns the author's page. `index` is the course's own page, whose style sheets and colours it shares. */
export function authorPage(index: string): string {
  const script = withoutTypes(readFileSync(new URL(`./${VIEW}`, import.meta.url), 'utf8')).replace(
    /^import [^']*'.*$/gm,
    '',
  )
  const allowed = [THEME, script]
    .map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`)
    .join(' ')
  const sheets = index.match(/<link rel="(?:stylesheet|icon)"[^>]*>/g) ?? []
  const [colours = ''] = /<style>:root:root.*?<\/style>/s.exec(index) ?? []
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'self'; style-src 'self' 'unsafe-inline'; font-src 'self' data:; script-src ${allowed}">
<title>Author</title><script>${THEME}</script>${sheets.join('')}${colours}<style>${STYLE}</style></head>
<body><main id="side"><h1 id="title"></h1><p id="standing" role="status">Starting\u2026</p><div id="verdicts"></div></main>
<iframe id="lesson" title="The lesson, as learners see it"></iframe>
<script type="module">${script}</script></body></html>
`
}
