import { describe, expect, it } from 'vitest'
import { renderHtmlReport } from '../../src/cli/findings/html.ts'
import { renderJunitReport } from '../../src/cli/findings/junit.ts'
import type { Report, ReportedFinding } from '../../src/cli/findings/report.ts'
import { readFindingLink, writeFindingLink } from '../../src/contract/finding-link.ts'

const HOSTILE = '</pre><img src=x onerror="alert(1)">&\u0000'
const FINDING: ReportedFinding = {
  cause: `client-error: ${HOSTILE}`,
  rule: 'client-error',
  title: HOSTILE,
  story: HOSTILE,
  seed: 1,
  drawn: [],
  trial: { faults: [], requests: [] },
  recording: { seed: 0, commands: [], until: 1, moment: { seq: 0, t: 0 } },
  code: { file: HOSTILE, line: 7, text: HOSTILE },
  exception: HOSTILE,
  steps: [HOSTILE],
  advice: HOSTILE,
  lesson: { id: '04-resilience/01-timeouts', title: HOSTILE },
  check: { name: 'outage', text: HOSTILE },
}
const REPORT: Report = {
  project: HOSTILE,
  findings: [{ ...FINDING, open: HOSTILE }],
  reach: [{ endpoint: HOSTILE, result: 'failed', status: 500, detail: HOSTILE }],
  runs: 5,
  tried: new Map([
    ['client-error', 2],
    ['race', 3],
  ]),
  left: 4,
  problems: [],
  failures: [],
  verified: null,
  mismatches: [],
  wallMs: 1500,
}

describe('[E42] the reports of a search', () => {
  it.each([renderHtmlReport, renderJunitReport])('keep the project’s text as text', (write) => {
    const text = write({ ...REPORT, problems: [HOSTILE] })
    expect(text).toContain('&lt;/pre&gt;&lt;img src=x onerror=&quot;alert(1)&quot;&gt;&amp;\ufffd')
    expect(text).not.toContain('<img')
    expect(text).not.toContain('\u0000')
  })

  it('tell a rule that has held from one that was not tried', () => {
    expect(renderJunitReport(REPORT)).toContain('tests="9" failures="1" errors="0" skipped="7"')
    expect(renderHtmlReport(REPORT)).toMatch(/1 finding in 5 runs.*4 targeted runs left.*not tested.*held in 3 runs/s)
    expect(renderHtmlReport({ ...REPORT, findings: [] })).toContain(
      'Nothing broke in 5 runs, but the search is incomplete',
    )
  })

  it.each<[Partial<Report>, string]>([
    [{ problems: ['No request succeeded'] }, 'No request succeeded'],
    [{ mismatches: [{ seed: 3, hashes: ['a', 'b'], difference: null }] }, 'Seed 3 gives a different log'],
  ])('do not pass with %j', (problem, text) => {
    const report = { ...REPORT, findings: [], ...problem }
    expect(renderJunitReport(report)).toContain('failures="0" errors="1"')
    expect(renderHtmlReport(report)).toContain('<b class="failed">1 problem in 5 runs.')
    expect(renderHtmlReport(report)).toContain(`<p>${text}`)
  })
})

it('[E43] a link holds a finding, and a damaged one holds none', () => {
  const saved = { finding: FINDING, before: ['api alembic upgrade head'] }
  const link = writeFindingLink(saved)
  expect(encodeURIComponent(link)).toBe(link)
  expect(readFindingLink(link)).toEqual(saved)
  expect(readFindingLink(link.slice(0, 40))).toBeNull()
})
