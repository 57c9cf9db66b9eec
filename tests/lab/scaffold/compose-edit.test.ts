import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { addDependency, addService, addVariable, addVolume } from '../../../src/lab/scaffold/edit/compose.ts'

const read = (text: string) => parse(text, { merge: true })

const extended = (text: string): string => {
  const withServer = addVolume(addService(text, 'db', 'image: postgres:17\nports:\n  - "5432:5432"', 'New.'), 'data')
  return addDependency(
    addVariable(withServer, 'api', 'DB_URL', 'postgresql://db:5432/a'),
    'api',
    'db',
    'service_healthy',
  )
}

/** The meaning of a service, whichever form its lists have. */
function meaningOf({ environment, depends_on: waits, ...rest }: any) {
  const started = (name: string) => [name, { condition: 'service_started' }]
  return {
    ...rest,
    environment: Array.isArray(environment)
      ? Object.fromEntries(environment.map((e) => e.split('=')))
      : (environment ?? {}),
    depends_on: Array.isArray(waits) ? Object.fromEntries(waits.map(started)) : (waits ?? {}),
  }
}

function expectExtended(before: string): string {
  const after = extended(before)
  const [was, is] = [read(before), read(after)]
  const api = meaningOf(was.services.api)
  expect(meaningOf(is.services.api), after).toEqual({
    ...api,
    environment: { ...api.environment, DB_URL: 'postgresql://db:5432/a' },
    depends_on: { ...api.depends_on, db: { condition: 'service_healthy' } },
  })
  const db = { image: 'postgres:17', ports: ['5432:5432'] }
  expect(is).toEqual({
    ...was,
    services: { ...was.services, api: is.services.api, db },
    volumes: { ...was.volumes, data: {} },
  })
  return after
}

const api = fc.record(
  {
    build: fc.constant('./api'),
    environment: fc.constantFrom<unknown>(null, {}, [], { A: 'b', EMPTY: null }, ['A=b', 'C=d'], {
      TEXT: 'one\ntwo\n',
    }),
    depends_on: fc.constantFrom<unknown>([], ['cache'], ['cache', 'mail'], { cache: { condition: 'service_healthy' } }),
    command: fc.constantFrom<unknown>('python main.py', ['python', 'main.py']),
  },
  { requiredKeys: ['build'] },
)

const composeFile = fc
  .record({
    api,
    isLast: fc.boolean(),
    volumes: fc.constantFrom(undefined, null, {}, { logs: null }),
    style: fc.record({
      indent: fc.constantFrom(2, 3, 4),
      indentSeq: fc.boolean(),
      nullStr: fc.constantFrom('', '~', 'null'),
      collectionStyle: fc.constantFrom('any' as const, 'any' as const, 'flow' as const),
    }),
    comments: fc.uniqueArray(fc.nat(20), { maxLength: 6 }),
    eol: fc.constantFrom('\n', '\r\n'),
    bom: fc.constantFrom('', '\uFEFF'),
    isClosed: fc.boolean(),
  })
  .map(({ api: own, isLast, volumes, style, comments, eol, bom, isClosed }) => {
    const cache = { image: 'redis:7' }
    const services = isLast ? { cache, api: own } : { api: own, cache }
    const lines = stringify({ services, volumes }, { ...style, aliasDuplicateObjects: false })
      .trimEnd()
      .split('\n')
    const commented = lines.map((line, i) =>
      comments.includes(i) && !/one|two/.test(line) ? `${line} # note-${i}` : line,
    )
    return bom + commented.join(eol) + (isClosed ? eol : '')
  })

describe('[PG9] edits of a Compose file', () => {
  it('add what was asked for, and keep the data, the comments and the line endings', async () => {
    await fc.assert(
      fc.property(composeFile, (before) => {
        const after = expectExtended(before)
        expect(after.match(/note-\d+/g)).toEqual(before.match(/note-\d+/g))
        expect(after).not.toMatch(before.includes('\r\n') ? /[^\r]\n/ : /\r/)
        // Only a list of dependencies, an empty value or a line with brackets is rewritten.
        const plain = before.split(/\r?\n/).filter((line) => !/[[\]{}~]|null|- +(cache|mail)|^\s*$/.test(line))
        const left = after.split(/\r?\n/)
        let at = 0
        if (!/^\uFEFF?\{/.test(before))
          for (const line of plain) expect((at = left.indexOf(line, at) + 1), line).toBeGreaterThan(0)
      }),
      { seed: 7, numRuns: 100 },
    )
  })

  it.each([
    [
      'an alias of a map',
      'x-env: &env {A: b}\nservices:\n  api:\n    environment: *env # ours\n  other:\n    environment: *env\n',
    ],
    ['an alias of a list', 'x-w: &w\n  - other\nservices:\n  api:\n    depends_on: *w\n  third:\n    depends_on: *w\n'],
    [
      'inherited keys',
      'x-b: &b\n  environment: [A=b]\n  depends_on: [c]\nservices:\n  api:\n    <<: [*b]\n  other:\n    <<: *b\n',
    ],
    ['a service that is an alias', 'services:\n  other: &other\n    environment:\n      A: b\n  api: *other\n'],
    ['JSON', '{"services": {"api": {"depends_on": ["a", "b"], "environment": {"A": "b"}}}}'],
  ])('leave the other services alone with %s', (_what, text) => void expectExtended(text))

  it('follow the layout of the file', () => {
    expect(extended('services:\n  api:\n    depends_on:\n    - cache  # first\n    # more?\n\n# The end\n'))
      .toBe(`services:
  api:
    depends_on:
      cache: {condition: service_started}  # first
      db: {condition: service_healthy}
    environment:
      DB_URL: postgresql://db:5432/a
    # more?

  # New.
  db:
    image: postgres:17
    ports:
    - "5432:5432"

volumes:
  data: {}

# The end
`)
  })
})
