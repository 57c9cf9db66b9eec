import { describe, expect, it } from 'vitest'
import { formatDecimal, parseStringLiteral } from '../../../src/protocols/promql/literals.ts'
import { compileLabelPattern } from '../../../src/protocols/promql/patterns.ts'

describe("[M1] a regular expression in RE2's syntax", () => {
  it.each([
    ['api.*', 'api-server', true],
    ['api', 'api-server', false],
    ['a|b', 'ab', false],
    ['a.b', 'a\nb', true],
    ['(?i)API', 'api', true],
    ['x(?i)API', 'Xapi', false],
    ['(a(?i)b)c', 'aBc', true],
    ['(a(?i)b)c', 'aBC', false],
    ['(?i:A)b', 'aB', false],
    [String.raw`\(?i\)`, '(i)', true],
    ['[(?i)]x', 'ix', true],
    ['[]a]', ']', true],
    ['[[:alpha:]]+', 'abc', true],
    ['[[:^digit:]]+', 'a1', false],
    [String.raw`\pL+`, 'Größe', true],
    [String.raw`\Qa.b\E`, 'axb', false],
    ['.', '😀', true],
    // A backtracking engine would never finish this one.
    [String.raw`(\w+)+x`, `x${'a'.repeat(64)}`, false],
    ['(?P<code>5..)', '503', true],
  ])('%s on %j: %s', (pattern, text, matches) => {
    expect(compileLabelPattern(pattern).matches(text)).toBe(matches)
  })
})

describe('[M1] literals', () => {
  it("read Go's escapes, by bytes", () => {
    expect(
      [String.raw`"a\tb\"\x41\101\u00e9"`, String.raw`"\xc3\xa9"`, String.raw`"\xff"`, '`a\\n`'].map(
        parseStringLiteral,
      ),
    ).toEqual(['a\tb"AA\u00e9', '\u00e9', '\uFFFD', 'a\\n'])
    expect(() => parseStringLiteral(String.raw`"\q"`)).toThrow(String.raw`unknown escape sequence \q`)
  })

  it('are written without an exponent', () => {
    expect([6, 0.1, 1.5e21, -2.5e-7, Infinity, NaN].map(formatDecimal)).toEqual([
      '6',
      '0.1',
      '1500000000000000000000',
      '-0.00000025',
      '+Inf',
      'NaN',
    ])
  })
})
