import type { GatewayRoute } from '../../contract/gateway.ts'
import type { Field } from '../yaml/fields.ts'
import type { ReadFunction } from './function.ts'
import { getScalarText } from './intrinsics.ts'
import { extractResourceName } from './names.ts'
import { readMapEntries } from './properties.ts'
import type { Template } from './template.ts'

/** The extension of OpenAPI in which a method says what answers it. */
const INTEGRATION = 'x-amazon-apigateway-integration'
const ANY = 'x-amazon-apigateway-any-method'

/**
 * The routes of a definition in OpenAPI that lead to functions. A note names the others. Source:
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/api-gateway-swagger-extensions-integration.html
 */
export function readOpenApiRoutes(
  definition: Field | undefined,
  isHttp: boolean,
  functions: readonly ReadFunction[],
  { problems }: Template,
): GatewayRoute[] {
  return [...readMapEntries(readMapEntries(definition).get('paths'))].flatMap(([path, methods]) =>
    [...readMapEntries(methods)].flatMap(([method, operation]) => {
      const integration = readMapEntries(readMapEntries(operation).get(INTEGRATION))
      const text = (name: string): string => getScalarText(integration.get(name)?.value) ?? ''
      const target = /functions\/(.*)\/invocations/.exec(text('uri'))?.[1]
      const found =
        target === undefined
          ? undefined
          : functions.find(
              ({ service }) =>
                service.name === extractResourceName(target) ||
                service.aliases?.some(({ name }) => name === extractResourceName(target)),
            )
      if (found && text('type').toLowerCase() === 'aws_proxy') {
        return [
          {
            method: method === ANY ? 'ANY' : method.toUpperCase(),
            path,
            function: found.service.name,
            format: isHttp && text('payloadFormatVersion') !== '1.0' ? '2.0' : '1.0',
            timeoutMs: Number(text('timeoutInMillis')) || (isHttp ? 30_000 : 29_000),
          },
        ]
      }
      if (integration.size > 0 && method.toLowerCase() !== 'options')
        problems.notes.add(
          `${operation.from.file}:${operation.line}: ${method.toUpperCase()} ${path} leads to no function of this template, so a lab has no such route`,
        )
      return []
    }),
  )
}
