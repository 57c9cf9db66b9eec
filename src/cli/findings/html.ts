import { GENERAL_RULES } from '../../contract/general-rules.ts'
import { escapeMarkup } from '../../grading/result-formats.ts'
import { plural } from '../../lib/plural.ts'
import {
  leftText,
  formatCodeLocation,
  formatCrashLines,
  formatSearchVerdict,
  hasPassed,
  listProblems,
  type Report,
  type ReportedFinding,
} from './report.ts'

/** Where `faultline open` serves the course by default. */
const COURSE = 'http://localhost:4173/#/lesson/'

const STYLE = `
:root { color-scheme: light dark; --soft: light-dark(#555c68, #b0b5bd); --line: light-dark(#e0e3e8, #32363d);
  --sunk: light-dark(#f5f6f8, #101216); --failed: light-dark(#b3261a, #ff9485); --healthy: light-dark(#0b6e55, #69d1ad);
  --accent: light-dark(#2a5bc0, #86aefc); color: light-dark(#1c2027, #e6e8eb); background: light-dark(#fff, #16181c);
  font: 15px/1.5 system-ui, sans-serif; }
body { max-width: 52rem; margin: 0 auto; padding: 2rem 1rem 4rem; overflow-wrap: anywhere; }
h1 { margin: 0; font-size: 1.6rem; line-height: 1.25; }
h2 { margin: 2.5rem 0 .5rem; font-size: 1.15rem; }
p { margin: .25rem 0; }
a { color: var(--accent); }
article { margin-top: 1.25rem; padding: 1rem; border: 1px solid var(--line); border-left: 3px solid var(--failed); border-radius: 6px; }
article h2 { margin: 0 0 .75rem; font-size: 1.05rem; line-height: 1.35; }
dl { display: grid; grid-template-columns: 7rem minmax(0, 1fr); gap: .6rem 1rem; margin: 0; }
dt, .soft { color: var(--soft); }
dd { margin: 0; }
pre, code { font: 13px/1.5 ui-monospace, monospace; }
pre { margin: 0; padding: .4rem .6rem; border-radius: 4px; background: var(--sunk); white-space: pre-wrap; }
pre span { display: block; padding-left: 2ch; text-indent: -2ch; }
summary { cursor: pointer; }
table { width: 100%; border-collapse: collapse; }
td { padding: .35rem 0; border-top: 1px solid var(--line); vertical-align: top; }
td:last-child { padding-left: 1rem; text-align: right; white-space: nowrap; }
.failed { color: var(--failed); }
.healthy { color: var(--healthy); }
@media (max-width: 36rem) { dl { display: block; } dt { margin-top: .6rem; } }
`

const pre = (lines: string[]): string =>
  `<pre>${lines.map((line) => `<span>${escapeMarkup(line) || ' '}</span>`).join('')}</pre>`
const row = (text: string, result: string, look: string): string =>
  `<tr><td>${text}</td><td class="${look}">${result}</td></tr>`

/** [E42] One file without scripts, which loads nothing. */
export function renderHtmlReport(report: Report): string {
  const { project, findings, left, wallMs } = report
  const notes = [...listProblems(report), ...(left > 0 ? [leftText(left)] : [])]
  return `<!doctype html>
<html lang="en-GB">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>What breaks in ${escapeMarkup(project)}</title>
<style>${STYLE}</style>
<main>
<h1>What breaks in ${escapeMarkup(project)}</h1>
<p><b class="${hasPassed(report) ? 'healthy' : 'failed'}">${escapeMarkup(formatSearchVerdict(report))}.</b>
<span class="soft">Faultline searched for ${Math.round(wallMs / 1000)} s.</span></p>
${notes.map((note) => `<p>${escapeMarkup(note)}</p>`).join('\n')}
${findings.map(articleOf).join('\n')}
${rulesOf(report)}
${endpointsOf(report)}
</main>
</html>
`
}

function articleOf(finding: ReportedFinding): string {
  const { title, code, crash, exception, story, steps = [], advice = '', lesson, open, check } = finding
  const link =
    lesson && `<p>Lesson: <a href="${COURSE}${escapeMarkup(lesson.id)}">${escapeMarkup(lesson.title)}</a></p>`
  const facts = {
    Crash: crash && pre(formatCrashLines(crash)),
    Code: code && `<code>${escapeMarkup(formatCodeLocation(finding)!)}</code>${pre([code.text])}`,
    Exception: exception && pre([exception]),
    'Shortest run': steps.length > 0 ? pre(steps) : escapeMarkup(story),
    Fix: advice && escapeMarkup(advice) + (link ?? ''),
    Debugger: open && pre([open]),
    'No check': finding.noCheck && escapeMarkup(finding.noCheck),
    Check:
      check &&
      `<details><summary><code>checks/test_${escapeMarkup(check.name)}.py</code></summary>${pre(check.text.trimEnd().split('\n'))}</details>`,
  }
  const rows = Object.entries(facts).flatMap(([name, html]) => (html ? [`<dt>${name}</dt><dd>${html}</dd>`] : []))
  return `<article>\n<h2>${escapeMarkup(title)}.</h2>\n<dl>\n${rows.join('\n')}\n</dl>\n</article>`
}

function rulesOf({ tried, findings }: Report): string {
  if (!tried) return ''
  const rows = [...GENERAL_RULES].map(([rule, sentence]) => {
    const [broken, runs] = [findings.filter((one) => one.rule === rule).length, tried.get(rule)]
    if (broken > 0) return row(sentence, plural(broken, 'finding'), 'failed')
    return runs ? row(sentence, `held in ${plural(runs, 'run')}`, 'healthy') : row(sentence, 'not tested', 'soft')
  })
  return `<h2>Rules</h2>\n<table>\n${rows.join('\n')}\n</table>`
}

function endpointsOf({ reach }: Report): string {
  const rows = reach.map(({ endpoint, result, status, detail }) => {
    const text = `<code>${escapeMarkup(endpoint)}</code>${detail && `<p class="soft">${escapeMarkup(detail)}</p>`}`
    if (result === 'skipped') return row(text, 'not sent', 'soft')
    return row(text, String(status || 'no response'), result === 'failed' ? 'failed' : 'healthy')
  })
  return rows.length > 0 ? `<h2>Endpoints without faults</h2>\n<table>\n${rows.join('\n')}\n</table>` : ''
}
