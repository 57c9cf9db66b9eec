import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { fillRequest, fitsTemplate } from '../../../src/views/reducers/fill-request.ts'

const response = (text: string, rest: object = {}) =>
  ({ kind: 'http.response', request: 'r', headers: [], body: { text }, ...rest }) as unknown as LabEvent
const saved = (body: string) => ({ name: 'R', method: 'PUT', url: 'http://a/{{id}}', headers: [], body })

it("[D62] takes the latest field or header from the learner's own responses", () => {
  const log = [
    response('{"id": 1, "tags": ["$&"]}', { headers: [['ETag', '"v1"']] }),
    response('{"id": "o-2"}'),
    response('{"id": 3}', { request: undefined }),
    response('[1]'),
    response('not JSON'),
  ]
  const headers: [string, string][] = [['If-Match', '{{etag}}']]
  expect(fillRequest({ ...saved('{{tags}} {{length}} {{constructor}}'), headers }, log)).toEqual({
    request: {
      ...saved('["$&"] {{length}} {{constructor}}'),
      url: 'http://a/o-2',
      headers: [['If-Match', '"v1"']],
    },
    missing: ['length', 'constructor'],
  })
})

it('[D62] a filled request fits its template', async () => {
  const templates = fc.array(fc.constantFrom('a', 'b', '/', '{{id}}')).map((parts) => parts.join(''))
  const fits = (template: string, id: string): boolean =>
    fitsTemplate(template, fillRequest(saved(template), [response(JSON.stringify({ id }))]).request.body)
  await fc.assert(fc.property(templates, fc.string({ unit: fc.constantFrom('a', 'b') }), fits), { seed: 1 })
  expect(['/a/1/c', '/b/1/b', '/a/b'].filter((path) => fitsTemplate('/a/{{id}}/b', path))).toEqual([])
})
