import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildRequest } from '../../../src/checks/search/discover/build-request.ts'
import { parseOperations } from '../../../src/checks/search/discover/operations.ts'
import { generateMatchingText } from '../../../src/checks/search/discover/pattern.ts'
import { guessRoutes } from '../../../src/checks/search/discover/source-routes.ts'
import { inRound } from '../../../src/checks/scenario/workload.ts'

const ORIGIN = 'http://api:8000'
const withBody = (schema: unknown, schemas = {}, type = 'application/json') => ({
  paths: { '/items': { post: { requestBody: { content: { [type]: { schema } } } } } },
  components: { schemas },
})
const requestsOf = (description: unknown) =>
  parseOperations(description, ORIGIN).map((operation) => buildRequest(operation, 'rich', 7, () => undefined).request)
const bodyOf = (description: unknown): unknown => JSON.parse(inRound(requestsOf(description)[0]!.body, 1))

describe('[E20] requests from an OpenAPI description', () => {
  it('fill in the parameters that are required', () => {
    const parameters = [
      { name: 'id', in: 'path', required: true, schema: { type: 'integer' } },
      { name: 'q', in: 'query', required: true, schema: { type: 'string', examples: ['a&b'] } },
      { name: 'page', in: 'query', schema: { type: 'integer' } },
    ]
    expect(requestsOf({ paths: { '/items/{id}': { get: { parameters } } } })[0]!.url).toBe(`${ORIGIN}/items/1?q=a%26b`)
  })

  it('have bodies within the bounds of their schemas, and unique texts where those allow it', () => {
    const properties = {
      name: { type: 'string', minLength: 11 },
      contact: { type: 'string', format: 'email' },
      country: { type: 'string', maxLength: 2 },
      plate: { type: 'string', pattern: '^[A-Z]{2}-\\d{3}$' },
      count: { type: 'integer', exclusiveMinimum: 9 },
      older: { type: 'integer', minimum: 4, exclusiveMinimum: true, multipleOf: 3 },
      share: { type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 },
      tags: { anyOf: [{ type: 'null' }, { type: 'array', items: { enum: ['new'] } }] },
      created: { type: 'string', readOnly: true },
    }
    const Base = { type: 'object', properties: { ...properties, extra: {} }, required: Object.keys(properties) }
    const Item = {
      allOf: [{ $ref: '#/components/schemas/Base' }, { properties: { id: { type: 'integer' } }, required: ['id'] }],
    }
    expect(bodyOf(withBody({ $ref: '#/components/schemas/Item' }, { Base, Item }))).toEqual({
      name: 'test7x101xx',
      contact: 'text7x101@example.com',
      country: 'te',
      plate: 'AA-111',
      count: 10,
      older: 6,
      share: 0.5,
      tags: ['new'],
      id: 7101,
    })
  })

  it('upload a file in a form', () => {
    const schema = { properties: { file: { type: 'string', format: 'binary' } }, required: ['file'] }
    expect(requestsOf(withBody(schema, {}, 'multipart/form-data'))[0]!.body).toMatch(
      /name="file"; filename=.*\r\n\r\ntest7x/s,
    )
  })

  it('read the bodies of Swagger 2', () => {
    const parameters = [{ in: 'body', name: 'payload', schema: { $ref: '#/definitions/Item' } }]
    const definitions = { Item: { properties: { size: { type: 'integer' } }, required: ['size'] } }
    expect(bodyOf({ paths: { '/items': { post: { parameters } } }, definitions })).toEqual({ size: 1 })
  })

  it('stay small for a schema that contains itself', () => {
    const tree = { $ref: '#/components/schemas/Tree' }
    const body = bodyOf(withBody(tree, { Tree: { type: 'array', minItems: 1e9, items: tree } }))
    expect(JSON.stringify(body).length).toBeLessThan(10_000)
  })

  it('never leave their service, whatever the description says', async () => {
    const key = fc.constantFrom(
      '$ref',
      'type',
      'items',
      'properties',
      'required',
      'anyOf',
      'allOf',
      'pattern',
      'minItems',
      'in',
      'name',
    )
    const junk = fc.anything({
      key,
      values: [key, fc.constantFrom('array', 'object', 'path'), fc.string(), fc.integer()],
    })
    const property = fc.property(fc.string(), junk, (path, part) => {
      const described = { paths: { [path]: { get: part, put: { parameters: [part] } }, ...withBody(part).paths } }
      for (const description of [part, described])
        for (const { url } of requestsOf(description)) expect(url).toMatch(/^http:\/\/api:8000\//)
    })
    await fc.assert(property, { seed: 1, numRuns: 200 })
  })

  it('fit the patterns that people write', async () => {
    const atom = fc.constantFrom('a', '\\d', '[A-F]', '[^a-z]', '\\.', '(cat|dog)', '(?:x\\d)', '\\+', '.')
    const part = fc.tuple(atom, fc.constantFrom('', '+', '*', '?', '{3}', '{2,5}')).map((pair) => pair.join(''))
    const property = fc.property(fc.array(part, { maxLength: 6 }), (parts) => {
      const pattern = `^${parts.join('')}$`
      expect(generateMatchingText(pattern)).toMatch(new RegExp(pattern))
    })
    await fc.assert(property, { seed: 1, numRuns: 200 })
  })
})

describe('[E20] routes in the code', () => {
  const routes = (files: Record<string, string>) =>
    guessRoutes(
      Object.entries(files).map(([path, text]) => ({ path, text })),
      ORIGIN,
    ).map(({ method, path, body }) => `${method} ${path} ${String(body?.schema['required'] ?? '')}`.trim())

  it('have the prefixes of their blueprints, and the fields that their handlers read', () => {
    const text = [
      'bp = Blueprint("a", __name__, url_prefix="/auth")',
      '@bp.route("/login/<int:n>", methods=("POST",))',
      '@limited',
      'def login(n):',
      '    return request.form["user"], request.form.get("password")',
      'other = data["unrelated"]',
    ]
    expect(routes({ 'auth.py': text.join('\n') })).toEqual(['POST /auth/login/{n} user,password'])
  })

  it("follow Django's includes and routers", () => {
    expect(
      routes({
        'site/urls.py': 'urlpatterns = [path("admin/", admin.site.urls), path("api/", include("shop.urls"))]',
        'shop/urls.py': 'router.register(r"books", views.Books)\nurlpatterns = [path("pay/<int:pk>/", views.pay)]',
        'shop/views.py': '@require_POST\ndef pay(request, pk):\n    return request.POST["amount"]\n',
      }),
    ).toEqual(['POST /api/books/', 'GET /api/books/', 'GET /api/books/{id}/', 'POST /api/pay/{pk}/ amount'])
  })

  it('follow an include within an include', () => {
    expect(
      routes({
        'site/urls.py': 'urlpatterns = [path("api/", include(("api.urls", "api")))]',
        'api/urls.py': 'urlpatterns = [path("tins/", include("tins.urls"))]',
        'tins/urls.py': 'urlpatterns = [path("new/", views.new)]',
      }),
    ).toEqual(['GET /api/tins/new/'])
  })

  it('never leave their service, whatever the code is', async () => {
    const piece = fc.oneof(
      fc.string(),
      fc.constantFrom('\n@app.get("', '")\n', 'def f():', 'path("', '", f)', '<a>', '@'),
    )
    const property = fc.property(fc.array(piece), (pieces) => {
      for (const { path } of guessRoutes([{ path: 'urls.py', text: pieces.join('') }], ORIGIN))
        expect(path).toMatch(/^\/\S*$/)
    })
    await fc.assert(property, { seed: 1, numRuns: 200 })
  })
})
