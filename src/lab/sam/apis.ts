import { GATEWAY_PORT, type GatewayApi, type GatewayRoute } from '../../contract/gateway.ts'
import type { LabService } from '../../contract/lab.ts'
import { asInteger, asText, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList } from '../problems.ts'
import { readCors } from './cors.ts'
import type { FunctionEvent } from './events.ts'
import type { ReadFunction } from './function.ts'
import { getScalarText } from './intrinsics.ts'
import { readOpenApiRoutes } from './openapi.ts'
import { readResourceProperties, readNestedSettings } from './properties.ts'
import type { Resource, Template } from './template.ts'

export interface ReadApi {
  service: LabService
  place: Field
}

type ApiType = 'AWS::Serverless::HttpApi' | 'AWS::Serverless::Api'
const isApi = (resource: Resource): resource is Resource & { type: ApiType } =>
  resource.type === 'AWS::Serverless::HttpApi' || resource.type === 'AWS::Serverless::Api'

/** The APIs of a template that lead to functions. Each is a service of its own. */
export function readApis(
  functions: readonly ReadFunction[],
  events: readonly FunctionEvent[],
  template: Template,
): ReadApi[] {
  const routes = events.flatMap((event) => routeOf(event, template) ?? [])
  return [...template.resources.values()].filter(isApi).flatMap((resource) => {
    const own = routes.filter(({ api }) => api === resource.id).map(({ route }) => route)
    return readApi(resource, own, functions, template) ?? []
  })
}

const KINDS = {
  HttpApi: {
    api: 'ApiId',
    byDefault: 'ServerlessHttpApi',
    type: 'AWS::Serverless::HttpApi',
    format: '2.0',
    waits: 30_000,
  },
  Api: { api: 'RestApiId', byDefault: 'ServerlessRestApi', type: 'AWS::Serverless::Api', format: '1.0', waits: 29_000 },
} as const

/** The route of an event; null if it is another event, or after a problem. */
function routeOf(
  { type, function: name, place: event, properties }: FunctionEvent,
  { resources }: Template,
): { api: string; route: GatewayRoute } | null {
  if (type !== 'HttpApi' && type !== 'Api') return null
  const kind = KINDS[type]
  const [id, path, method, format, timeout] = [
    kind.api,
    'Path',
    'Method',
    'PayloadFormatVersion',
    'TimeoutInMillis',
  ].map((key) => properties.get(key))
  const api = (id && asText(id, `!Ref ${kind.byDefault}`)) ?? kind.byDefault
  const target = resources.get(api)
  if (target?.type !== kind.type)
    return reportField(
      id!,
      `\`${api}\` is no ${kind.type}`,
      `Refer to one: ${kind.api}: !Ref Name. Those here: ${formatCodeList([...resources.values()].filter((one) => one.type === kind.type).map((one) => one.id))}.`,
    )
  if (type === 'Api' && (!path || !method))
    return reportField(event, 'an event of an Api needs `Path` and `Method`', 'For example: Path: /hello, Method: get')
  if (method && !path)
    return reportField(
      event,
      'this event has a `Method`, but no `Path`',
      'Add one, such as Path: /hello. Without both, the event takes every request that no other route takes.',
    )
  const at = path ? asText(path, '/hello') : '$default'
  if (at === null) return null
  if (!at.startsWith('/') && at !== '$default')
    return reportField(path!, `the path ${at} does not begin with a slash`, `Write /${at}`)
  return {
    api,
    route: {
      method:
        at === '$default'
          ? 'ANY'
          : (getScalarText(method?.value) ?? 'ANY').toUpperCase().replace('X-AMAZON-APIGATEWAY-ANY-METHOD', 'ANY'),
      path: at,
      function: name,
      format: /^1/.test(getScalarText(format?.value) ?? kind.format) ? '1.0' : '2.0',
      timeoutMs: (timeout && asInteger(timeout, 50, 900_000)) ?? kind.waits,
    },
  }
}

function readApi(
  resource: Resource & { type: ApiType },
  own: readonly GatewayRoute[],
  functions: readonly ReadFunction[],
  template: Template,
): ReadApi | null {
  const { id, type, line, properties } = resource
  const fields = readResourceProperties(type, resource, template.scope)
  const isHttp = type === 'AWS::Serverless::HttpApi'
  const stage = fields.get('StageName')
  const routes = [...own, ...readOpenApiRoutes(fields.get('DefinitionBody'), isHttp, functions, template)]
  const uri = fields.get('DefinitionUri')
  if (uri)
    reportField(
      uri,
      'a lab does not read the definition of an API from another file',
      'Write the routes as events of the functions, or the definition as DefinitionBody.',
    )
  if (routes.length === 0) return null
  const cors = readCors(fields.get('CorsConfiguration') ?? fields.get('Cors'))
  const variables = [...readNestedSettings(fields.get('StageVariables') ?? fields.get('Variables'))].map(
    ([name, { value }]) => [name, getScalarText(value) ?? ''] as const,
  )
  const binary = fields.get('BinaryMediaTypes')?.value
  const gateway: GatewayApi = {
    kind: isHttp ? 'http' : 'rest',
    stage: (stage && asText(stage, 'Prod')) ?? (isHttp ? '$default' : 'Prod'),
    routes,
    ...(cors ? { cors } : {}),
    ...(variables.length > 0 ? { variables: Object.fromEntries(variables) } : {}),
    ...(binary?.kind === 'list'
      ? { binary: binary.items.map((item) => (getScalarText(item) ?? '').replaceAll('~1', '/')) }
      : {}),
  }
  return {
    place: { key: `Resources.${id}`, line, from: properties.from, value: properties, problems: template.problems },
    service: {
      name: id,
      context: '',
      image: null,
      command: [],
      broker: 'api-gateway',
      gateway,
      environment: {},
      ports: [GATEWAY_PORT],
      published: [],
      dependsOn: [],
      healthcheck: null,
      replicas: 1,
      networks: ['default'],
      copies: [],
    },
  }
}
