import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { aimCrash } from '../../../src/checks/explore/hunt/aim-crash.ts'
import { operationsOf } from '../../../src/checks/explore/hunt/openapi.ts'
import { storyOf } from '../../../src/checks/explore/hunt/finding-text.ts'
import type { Played } from '../../../src/checks/explore/play-scenario.ts'
import type { Injected } from '../../../src/contract/swarm.ts'
import { MS } from '../../../src/lib/time.ts'

const ORIGIN = 'http://api:8000'
const withBody = (schema: unknown, schemas = {}) => ({
  paths: { '/items': { post: { requestBody: { content: { 'application/json': { schema } } } } } },
  components: { schemas },
})
const bodyOf = (description: unknown): unknown => JSON.parse(operationsOf(description, ORIGIN)[0]!.request.body)

describe('[PG19] requests from an OpenAPI description', () => {
  it('create before they read, fill in what is required, and delete nothing', () => {
    const parameters = [
      { name: 'id', in: 'path', required: true, schema: { type: 'integer' } },
      { name: 'q', in: 'query', required: true, schema: { type: 'string', examples: ['a&b'] } },
      { name: 'page', in: 'query', schema: { type: 'integer' } },
    ]
    const paths = { '/items/{id}': { get: { parameters }, delete: {} }, '/items': { post: {} } }
    expect(operationsOf({ paths }, ORIGIN).map(({ request }) => `${request.method} ${request.url}`)).toEqual([
      'POST http://api:8000/items',
      'GET http://api:8000/items/1?q=a%26b',
    ])
  })

  it('have bodies within the bounds of their schemas', () => {
    const properties = {
      name: { type: 'string', minLength: 6 },
      count: { type: 'integer', exclusiveMinimum: 9 },
      share: { type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 },
      tags: { anyOf: [{ type: 'null' }, { type: 'array', items: { enum: ['new'] } }] },
    }
    const Item = { type: 'object', properties: { ...properties, note: {} }, required: Object.keys(properties) }
    expect(bodyOf(withBody({ $ref: '#/components/schemas/Item' }, { Item }))).toEqual({
      name: 'testte',
      count: 10,
      share: 0.5,
      tags: ['new'],
    })
  })

  it('stay small for a schema that contains itself', () => {
    const tree = { $ref: '#/components/schemas/Tree' }
    const body = bodyOf(withBody(tree, { Tree: { type: 'array', minItems: 1e9, items: tree } }))
    expect(JSON.stringify(body).length).toBeLessThan(10_000)
  })

  it('never leave their service, whatever the description says', () => {
    const key = fc.constantFrom('$ref', 'type', 'items', 'properties', 'required', 'anyOf', 'minItems', 'in', 'name')
    const junk = fc.anything({
      key,
      values: [key, fc.constantFrom('array', 'object', 'path'), fc.string(), fc.integer()],
    })
    const property = fc.property(fc.string(), junk, (path, part) => {
      const described = { paths: { [path]: { get: part, put: { parameters: [part] } }, ...withBody(part).paths } }
      for (const description of [part, described])
        for (const { request } of operationsOf(description, ORIGIN)) expect(request.url).toMatch(/^http:\/\/api:8000\//)
    })
    fc.assert(property, { seed: 1, numRuns: 200 })
  })
})

it('[PG19] a failing run is told in plain words', () => {
  const crash: Injected = { at: 500 * MS, kind: 'crash', id: 'a', process: 'kafka', restartAfter: 1500 * MS }
  const command = {
    type: 'arm',
    id: 'b',
    spec: { type: 'reset_peer', timeout: 0 },
    scope: { from: 'api', to: 'db', duration: 80 },
  } as const
  const requests = [{ at: 620 * MS, request: { method: 'POST', url: `${ORIGIN}/items`, headers: [], body: '' } }]
  expect(storyOf({ faults: [crash], requests })).toBe(
    'kafka crashed and was restarted after 1.5 s. POST /items was sent 120 ms after the crash.',
  )
  expect(storyOf({ faults: [crash, { at: 700 * MS, kind: 'fault', id: 'b', command }], requests: [] })).toBe(
    'kafka crashed and was restarted after 1.5 s. 200 ms later, connections from api to db were reset for 80 ms.',
  )
})

it('[PG19] a crash is aimed at the handling of a request that writes', () => {
  const sent = (method: string, at: number) => ({
    request: { method },
    at: at * MS,
    outcome: { kind: 'http.response', t: (at + 3) * MS },
  })
  const calm = { from: 1000 * MS, during: [sent('POST', 1000), sent('POST', 1500), sent('GET', 2000)] } as Played
  const crash: Injected = { at: 1200 * MS, kind: 'crash', id: 'a', process: 'api', restartAfter: MS }
  const times = [1, 2, 3, 4].map((seed) => aimCrash(seed, [crash], calm)![0]!.at / MS)
  expect(times.filter((at) => at >= 500 && at <= 503)).toHaveLength(4)
  expect(new Set(times).size).toBe(4)
  expect(aimCrash(1, [], calm)).toBeNull()
})
