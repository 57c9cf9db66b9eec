import { describe, expect, it } from 'vitest'
import { namesOfChecks } from '../../../src/contract/check-names.ts'
import { html, lessonFiles, parse, withBody } from './helpers.ts'

const [CHECK] = namesOfChecks(parse(lessonFiles()).lesson.checks)
const block = (...lines: string[]) => `::: invariants\n${lines.join('\n')}\n:::\n`

describe('[D12] invariants', () => {
  it('are shown without the names of their checks', () => {
    const body = block('- Nothing is', '  *lost*.', `  check: ${CHECK}, \`${CHECK}\``)
    expect(withBody(body).problems).toEqual([])
    expect(html(body)).toContain('What must always hold</p>\n<ul>\n<li>Nothing is\n<em>lost</em>.</li>')
  })

  it('may list their checks on several lines', () => {
    const body = block('- Nothing is lost.', `  check: ${CHECK},`, `  ${CHECK},`, '  test_gone')
    expect(withBody(body).problems).toMatchObject([{ message: 'there is no check test_gone' }])
    expect(html(body.replace('test_gone', CHECK!))).toContain('<li>Nothing is lost.</li>')
  })

  it('are reported with their lines if no check enforces them', () => {
    const { problems } = withBody(block('- Nothing is lost.', '- Nothing leaks.', '  check: test_gone'))
    expect(problems).toMatchObject([
      { message: 'this invariant names no check', help: expect.stringContaining(CHECK!) },
      { message: 'there is no check test_gone', line: problems[0]!.line + 1 },
    ])
  })

  it('must be a list', () =>
    expect(withBody(block('Nothing is lost.')).problems).toMatchObject([{ message: '`::: invariants` has no list' }]))
})
