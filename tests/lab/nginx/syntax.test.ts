import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readConfig } from '../../../src/lab/nginx/read-config.ts'
import { ConfigError, parseDirectives, type Directive } from '../../../src/lab/nginx/syntax.ts'

const SEEDED = { seed: 56, numRuns: 300 }

interface Written {
  words: { text: string; quote: string }[]
  gap: string
  block: Written[] | null
}

const word = fc.oneof(
  fc.record({ text: fc.stringMatching(/^[a-z/~^$][\w/$.#}:-]{0,6}(\$\{a\})?\w$/), quote: fc.constant('') }),
  fc.record({ text: fc.string({ unit: fc.constantFrom(...'a ;{}#$"\'\\\n') }), quote: fc.constantFrom('"', "'") }),
)
const { directives } = fc.letrec<{ directives: Written[] }>((tie) => ({
  directives: fc.array(
    fc.record({
      words: fc.array(word, { minLength: 1, maxLength: 3 }),
      gap: fc.constantFrom(' ', '\t', '\n', '\r\n', ' # a "comment; {\n'),
      block: fc.option(tie('directives'), { maxDepth: 3, freq: 2 }),
    }),
    { maxLength: 3 },
  ),
}))

/** Appends the directives to `out`, and returns what reading them must give. */
function write(all: Written[], out: { text: string }): Directive[] {
  return all.map(({ words, gap, block }) => {
    const line = out.text.split('\n').length
    out.text += words
      .map(({ text, quote }) => (quote ? quote + text.replace(/["'\\]/g, '\\$&') + quote : text))
      .join(gap)
    out.text += block ? '{' : ';'
    const inner = block && write(block, out)
    out.text += (block ? '}' : '') + gap
    const [name = '', ...args] = words.map(({ text }) => text)
    return { name, args, file: 'a.conf', line, ...(inner && { block: inner }) }
  })
}

const NAMES =
  `listen server_name location if return rewrite set proxy_pass proxy_set_header proxy_read_timeout error_page
  try_files alias include upstream server map expires client_max_body_size constructor __proto__`.split(/\s+/)
const ARGS = String.raw`/ = ~ ~* ^~ @a ( ) ($a) -f $a 80 502 =200 1s 1k http://a http://a/ ( "" .* nginx.conf last weight=0 \ "`
const soup = fc.array(
  fc
    .tuple(
      fc.constantFrom(...NAMES),
      fc.array(fc.constantFrom(...ARGS.split(' ')), { maxLength: 3 }),
      fc.constantFrom(';', ';', ';', '{}', '{ return 200; }', '{ server a; }', '{', '}'),
    )
    .map(([name, args, end]) => `${name} ${args.join(' ')}${end}\n`),
  { maxLength: 3 },
)

describe('a configuration file of nginx', () => {
  it('[NG1] is read as it was written, with the line of each directive', async () => {
    await fc.assert(
      fc.property(directives, (all) => {
        const out = { text: '' }
        const expected = write(all, out)
        expect(parseDirectives(out.text, 'a.conf')).toEqual(expected)
      }),
      SEEDED,
    )
  })

  it('[NG1] is read or refused with one of its lines, whatever it contains', async () => {
    const outcomes = new Set<string>()
    await fc.assert(
      fc.property(soup, fc.constantFrom('', 'server {', 'server { location / {'), (lines, around) => {
        const text = `events {} http { ${around}\n${lines.join('')}${'}'.repeat(around.split('{').length)}`
        try {
          readConfig(new Map([['/nginx.conf', text]]), '/nginx.conf')
          outcomes.add('read')
        } catch (error) {
          if (!(error instanceof ConfigError)) throw error
          expect(error.place.line).toBeLessThanOrEqual(text.split('\n').length)
          expect(error.message).not.toContain('undefined')
          outcomes.add('refused')
        }
      }),
      { ...SEEDED, numRuns: 3000 },
    )
    expect(outcomes.size).toBe(2)
  })

  it.each([
    ['a {\nb c\n}', 3, 'unexpected "}"'],
    ['a {\nb;\n', 3, 'unexpected end of file, expecting "}"'],
    ['a "b', 1, 'unexpected end of file, expecting ";" or "}"'],
    ['a "b"c;', 1, 'unexpected "c"'],
    ['a;\n;', 2, 'unexpected ";"'],
    ['a {'.repeat(10_000), 1, 'blocks are nested too deeply'],
  ])('[NG1] is refused as nginx refuses it (%#)', (text, line, message) => {
    expect(() => parseDirectives(text, 'a.conf')).toThrow(
      expect.objectContaining({ message, place: { file: 'a.conf', line } }),
    )
  })
})
