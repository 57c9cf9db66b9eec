import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile, patternProblem } from '../../src/protocols/re2/regexp.ts'

// The expected values are those of Go 1.26's regexp package.
describe('[M1] an RE2 pattern', () => {
  it.each([
    ['(a|ab)(c?)', 'ab', '$1-$2', 'ab-'],
    ['(?P<host>[^:]+):(\\d+)', 'orders:80', '${host}_$2 $$ $', 'orders_80 $ $'],
    ['(a)(b)?', 'a', '[$2|$3|$1x|${1}x|$01|$constructor]', '[|||ax||]'],
    ['(\\w+)+x', `x${'a'.repeat(64)}`, '$1', undefined],
  ])('%s on all of %j expands %j', (source, text, template, expanded) => {
    expect(compile(source).match(text)?.expand(template)).toBe(expanded)
  })

  it.each([
    ['[[:digit:]]+', 'a1b22', '<$0>', 'a<1>b<22>'],
    ['a*', 'baac', '-', '-b-c-'],
    ['(.*)', 'abc', '[$1]', '[abc]'],
    ['', 'a😀', '-', '-a-😀-'],
  ])('%j replaces each match in %j', (source, text, template, replaced) => {
    expect(compile(source).replaceAll(text, template)).toBe(replaced)
  })

  it('gives the same result on the fast path for simple patterns', async () => {
    const textOf = (...units: string[]) => fc.string({ unit: fc.constantFrom(...units), maxLength: 4 })
    await fc.assert(
      fc.property(textOf('a', '-', '.', '.*', '.+', '|'), textOf('a', '-', '\n', '\r', '😀'), (source, text) => {
        const pattern = compile(source, { dotAll: true })
        expect(pattern.matches(text)).toBe(pattern.match(text) !== null)
      }),
      { seed: 1, numRuns: 1000 },
    )
  })

  it('matches a line feed with a dot only when asked to', () => {
    expect([true, false].map((dotAll) => compile('a.b', { dotAll }).occursIn('(a\nb)'))).toEqual([true, false])
  })

  it("is refused in Go's words", () => {
    expect(patternProblem('(a)\\1')).toBe('error parsing regexp: invalid escape sequence: `\\1`')
    expect(patternProblem('(?i)a')).toBeNull()
  })
})
