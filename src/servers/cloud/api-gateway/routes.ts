import type { GatewayApi, GatewayRoute } from '../../../contract/gateway.ts'

/** `parameters`: the values of the path's variables, as they are in the address. */
export interface RouteMatch {
  route: GatewayRoute
  parameters: Record<string, string>
}

/** The routes whose path a request has, the closest first. */
export function matchRoutes({ kind, routes }: Pick<GatewayApi, 'kind' | 'routes'>, path: string): RouteMatch[] {
  // A REST API ignores a slash at the end, of a request and of a route.
  const plain = (text: string): string => (kind === 'rest' && text !== '/' ? text.replace(/\/$/, '') : text)
  const found = routes.flatMap((written) => {
    const route = { ...written, path: plain(written.path) }
    const parameters = parametersIn(route.path, plain(path))
    return parameters ? [{ route, parameters }] : []
  })
  return found.sort((a, b) => compare(rankOf(a.route), rankOf(b.route)))
}

/**
 * The route of a request, among those of its path. An HTTP API takes the closest one with its method. A REST API takes
 * the closest path, and has no answer if that lacks the method. Sources:
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-routes.html (Routing API requests),
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/api-gateway-method-settings-method-request.html
 */
export function selectRoute(
  kind: GatewayApi['kind'],
  here: readonly RouteMatch[],
  method: string,
): RouteMatch | undefined {
  const paths = kind === 'rest' ? here.slice(0, 1) : here
  return paths.flatMap(({ route: { path } }) =>
    [method, 'ANY'].flatMap((one) => here.find(({ route }) => route.path === path && route.method === one) ?? []),
  )[0]
}

/** The values of a route's variables, or null if the path is another. */
function parametersIn(route: string, path: string): Record<string, string> | null {
  if (route === '$default') return {}
  const [wanted, given] = [route.split('/'), path.split('/')]
  const parameters: Record<string, string> = {}
  for (const [i, step] of wanted.entries()) {
    const name = /^\{(.+?)(\+?)\}$/.exec(step)
    if (name?.[2] === '+') {
      const rest = given.slice(i).join('/')
      return rest === '' ? null : { ...parameters, [name[1]!]: rest }
    }
    if (given[i] === undefined || (name ? given[i] === '' : given[i] !== step)) return null
    if (name) parameters[name[1]!] = given[i]
  }
  return wanted.length === given.length ? parameters : null
}

/** A text is closer than a variable, a variable than a greedy one, and $default comes last. */
const rankOf = ({ path }: GatewayRoute): number[] =>
  path === '$default' ? [3] : path.split('/').map((step) => (!step.startsWith('{') ? 0 : step.includes('+') ? 2 : 1))

function compare(one: readonly number[], other: readonly number[]): number {
  for (let i = 0; i < Math.max(one.length, other.length); i++)
    if (one[i] !== other[i]) return (one[i] ?? 0) - (other[i] ?? 0)
  return 0
}
