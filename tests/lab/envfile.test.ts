import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readEnvFile } from '../../src/lab/compose/envfile.ts'
import { createProblems } from '../../src/lab/problems.ts'

const read = (text: string) => {
  const problems = createProblems('.env')
  return { values: readEnvFile(text, problems), problems: problems.list }
}

describe('.env', () => {
  // The expected values are those of compose-go 2.16.2.
  it.each<[string, Record<string, string>]>([
    ["V='it\\'s on'", { V: "it's on" }],
    ["V='a \\\\ b'", { V: 'a \\\\ b' }],
    ['V="\\d+\\.\\d+"', { V: '\\d+\\.\\d+' }],
    ['V="C:\\data"', { V: 'C:\\data' }],
    ['V="a\\tb\\n\\0101\\$HOME"', { V: 'a\tb\nA$HOME' }],
    ['V="two\nlines"\nW=1', { V: 'two\nlines', W: '1' }],
    ["V='-----BEGIN\nabc=\n-----END'\nW=1", { V: '-----BEGIN\nabc=\n-----END', W: '1' }],
    ['V=cash$', { V: 'cash$' }],
    ['V=p$1x', { V: 'p$1x' }],
    ['V=pa$$word', { V: 'pa$word' }],
    ['NAME\nW=1', { W: '1' }],
    ['V: yaml style', { V: 'yaml style' }],
    ['my-key=1', { 'my-key': '1' }],
    ['V= # nothing', { V: '# nothing' }],
    ['V=a # b', { V: 'a' }],
    ['V=a\t# b', { V: 'a\t# b' }],
    ['V=a#b', { V: 'a#b' }],
    ['V="x" # c', { V: 'x' }],
    ['export V = yes ', { V: 'yes' }],
    ['\uFEFFV=1\r\nW=2\r\n', { V: '1', W: '2' }],
    ['V=1\nW=${V}2\nX="$W"', { V: '1', W: '12', X: '12' }],
    ['V={"a": 1}', { V: '{"a": 1}' }],
    ['V==', { V: '=' }],
    ["V=don't", { V: "don't" }],
  ])('%j', (text, values) => expect(read(text)).toEqual({ values, problems: [] }))

  it.each([
    ['A=1\nnot a line\n', 2, 'not a NAME=value line'],
    ['A="1\n2', 1, 'no closing quote'],
    ['A="1\n2"\nB="x"y', 3, 'follows the closing quote'],
  ])('refuses %j', (text, line, message) => {
    expect(read(text).problems).toEqual([
      expect.objectContaining({ file: '.env', line, message: expect.stringContaining(message) }),
    ])
  })

  it('reads back whatever is written in quotes, and never throws', async () => {
    const text = fc.string({ maxLength: 30, unit: fc.constantFrom(...'ab1 #=:$\\\n\t"{}é') })
    await fc.assert(
      fc.property(text, text, (one, other) => {
        const double = (value: string) => `"${value.replace(/[\\"$]/g, '\\$&')}"`
        expect(read(`A='${one.replaceAll('\\', '/')}'\nB=${double(other)} # c\nLAST=1`)).toEqual({
          values: { A: one.replaceAll('\\', '/'), B: other, LAST: '1' },
          problems: [],
        })
        const { problems } = read(`${one}\n${other}`)
        for (const { line } of problems) expect(line).toBeLessThanOrEqual(`${one}\n${other}`.split('\n').length)
      }),
      { numRuns: 400, seed: 7 },
    )
  })
})
