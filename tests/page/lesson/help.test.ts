import { describe, expect, it } from 'vitest'
import type { CheckSummary } from '../../../src/page/shared/stores/progress/check-summary.ts'
import { assistantText } from '../../../src/page/lesson/help/assistant-text.ts'
import { reportText, resolveReportTarget, type Report } from '../../../src/page/lesson/help/report.ts'
import { script } from '../../views/reducers/events.ts'
import { checkResult } from '../fake-runtime.ts'
import { sampleLesson as lesson } from '../sample-lesson.ts'

const summary = (change: Partial<CheckSummary> = {}): CheckSummary => {
  const shown = {
    ...checkResult('checks/a.py::test_one', 'failed'),
    message: 'orders answered after 5 s, expected 1 s',
    explanation: 'assert 5 <= 1',
    hint: 'Limit it.',
    events: [1, 0],
  }
  return {
    id: shown.id,
    title: 'It answers in time',
    hidden: false,
    points: 2,
    outcome: 'failed',
    shown,
    results: [shown],
    ...change,
  }
}

describe('[D7] a question for an assistant', () => {
  const log = script()
  log.request(1, 2, 'client', 'orders')
  log.response(5000, 5000, 1, 'client', 'orders', 500)
  const files = {
    ...lesson.start,
    'orders/main.py': 'mine = """```"""\n',
    'notes.txt': 'x'.repeat(40_000),
    'other.py': 'y'.repeat(40_000),
  }
  const text = assistantText({ lesson, task: 'Answer within 1 s.', files, check: summary(), log: log.events })

  it('has the task, the check, the events in order, and the code, and asks not to solve it', () => {
    for (const part of [
      'Do not write the corrected code',
      'Answer within 1 s.',
      'It answers in time',
      'orders answered after 5 s',
      'assert 5 <= 1',
      '````python\nmine = """```"""\n````',
    ])
      expect(text).toContain(part)
    expect(text.indexOf('00:00.002 client: GET /orders/7')).toBeLessThan(text.indexOf('00:05.000 orders: 500'))
    expect(text.indexOf('00:00.002')).toBeGreaterThan(0)
  })
  it('holds nothing of the solution or of a hidden check, and is bounded', () => {
    expect(text).not.toContain('timeout=0.8')
    expect(text.length).toBeLessThan(30_000)
    expect(text).toContain('more characters are left out')
    const hidden = assistantText({ lesson, task: '', files, check: summary({ hidden: true }), log: log.events })
    expect(hidden).toContain('Limit it.')
    expect(hidden).not.toMatch(/expected 1 s|assert 5|00:05/)
  })
})

describe('[D7] a report', () => {
  const report: Report = {
    lesson,
    section: 'See it wait',
    words: 'What is & "this"?',
    run: 'https://example.com/#/run/abc',
    browser: 'B/1',
  }
  const read = (address: string | null) => Object.fromEntries(new URL(address!).searchParams)

  it('goes by mail, to an issue tracker, or where the course says', () => {
    const text = reportText(report)
    expect(text).toContain('https://example.com/#/run/abc')
    expect(reportText({ ...report, lesson: { ...lesson, course: 'Distributed systems' } })).toMatch(
      /^Course: Distributed systems\nLesson: /,
    )
    expect(read(resolveReportTarget('mailto:a@example.com', report).address)).toEqual({
      subject: `${lesson.title}: See it wait`,
      body: text,
    })
    expect(read(resolveReportTarget('https://example.com/new?labels=course', report).address)).toEqual({
      labels: 'course',
      title: `${lesson.title}: See it wait`,
      body: text,
    })
    expect(read(resolveReportTarget('https://example.com/?a={title}&b={text}', report).address)).toEqual({
      a: `${lesson.title}: See it wait`,
      b: text,
    })
    expect(
      read(
        resolveReportTarget('https://example.com/-/issues/new?issue[title]={title}&issue[description]={text}', report)
          .address,
      ),
    ).toEqual({ 'issue[title]': `${lesson.title}: See it wait`, 'issue[description]': text })
    expect(resolveReportTarget(undefined, report)).toEqual({ address: null, isAttached: false })
  })
  it('is attached as a file where its run does not fit into an address', () => {
    const { address, isAttached } = resolveReportTarget('mailto:a@example.com', {
      ...report,
      run: `https://example.com/#/run/${'x'.repeat(3000)}`,
    })
    expect(isAttached).toBe(true)
    expect(address!.length).toBeLessThan(2000)
    expect(read(address)['body']).toMatch(/What is & "this"\?[^]*report\.txt/)
  })
})
