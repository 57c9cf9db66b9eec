import type { Ingress, IngressBackend } from '../../contract/kubernetes.ts'
import {
  readIngressAnnotation,
  INGRESS_VOLUME,
  isPattern,
  rewrites,
  listIngressRoutes,
  resolveServicePort,
  type Annotation,
  type IngressRoute,
} from '../../lab/kubernetes/ingress.ts'
import { INGRESS_IMAGE } from '../../lab/nginx/image.ts'
import { encodeUtf8 } from '../payload.ts'
import { addressesBehind } from './proxy.ts'
import { getComponentState, type Cluster } from './state.ts'
import { list } from './store.ts'

/**
 * [NG4] Turns the cluster's Ingresses and their ready pods into a configuration for nginx, which reloads it.
 * Source: kubernetes/ingress-nginx, internal/ingress/controller and rootfs/etc/nginx/template/nginx.tmpl
 */
export function syncIngresses(c: Cluster): void {
  const ingresses = list(c, 'Ingress')
  const hasController = c.host.lab.services.some(({ image }) => image === INGRESS_IMAGE)
  if (!hasController && ingresses.length === 0) return
  const written = getComponentState(c, 'ingress', () => ({ text: '' }))
  const text = hasController ? configOf(c, ingresses) : NO_CONTROLLER
  if (text === written.text) return
  written.text = text
  if (hasController) c.host.writeVolume(INGRESS_VOLUME, { 'default.conf': encodeUtf8(text) })
  else c.host.emit('problem', '', { code: 'manifest', message: text })
}

const NO_CONTROLLER =
  'An Ingress has no effect, because the cluster started without a controller. Add the Ingress to the manifests that it starts with, and start the lab again'

type Route = Omit<IngressRoute, 'field'> & { ingress: Ingress }

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`

function configOf(c: Cluster, ingresses: readonly Ingress[]): string {
  const routes = ingresses.flatMap((ingress) =>
    listIngressRoutes(ingress).map((route): Route => ({ ...route, ingress })),
  )
  const upstreams = new Map<string, string>()
  const hosts = ingresses.flatMap(({ spec }) => (spec.rules ?? []).map(({ host = '' }) => host))
  const servers = [...new Set(['', ...hosts])].map((host) => {
    // A default backend takes what is left on the hosts of its Ingress, and on unknown hosts.
    const owner = ingresses.find(
      ({ spec }) => spec.defaultBackend && (!host || spec.rules?.some((one) => one.host === host)),
    )
    const rest = owner && { host, path: '/', pathType: 'Prefix', backend: owner.spec.defaultBackend!, ingress: owner }
    const own = routes.filter((route) => route.host === host)
    return serverOf(host, [...own, ...(rest ? [rest] : [])], (route) => passOf(c, route, upstreams))
  })
  return [SHARED, ...upstreams.values(), ...servers].join('\n')
}

const SHARED = `server_tokens off;
port_in_redirect off;
proxy_redirect off;
map $http_upgrade $connection_upgrade { default upgrade; "" ""; }
map $http_x_request_id $req_id { default $http_x_request_id; "" $request_id; }
log_format ingress '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" '
  '"$http_user_agent" $request_time [$proxy_host] $upstream_addr $upstream_response_time $upstream_status $req_id';`

function serverOf(host: string, routes: readonly Route[], pass: (route: Route) => string): string {
  // One rewrite or pattern makes all paths of its host patterns, of which the longest is tried first.
  const arePatterns = routes.some(({ ingress, path }) => isPattern(ingress, path))
  const locations = new Map<string, string>()
  const byRank = routes.toSorted((a, b) =>
    arePatterns ? b.path.length - a.path.length : Number(b.pathType === 'Exact') - Number(a.pathType === 'Exact'),
  )
  for (const route of byRank)
    for (const match of arePatterns ? [`~* ${quoted(`^${route.path}`)}`] : matchesOf(route))
      if (!locations.has(match)) locations.set(match, pass(route))
  if (!locations.has('"/"')) locations.set('"/"', 'return 404;')
  const root = routes
    .map(({ ingress }) => readIngressAnnotation(ingress, 'app-root'))
    .find((one) => one !== '' && one !== '/')
  const name = host.startsWith('*') ? `~^[\\w-]+${host.slice(1).replaceAll('.', '\\.')}$` : host || '_'
  return [
    `server {`,
    `listen 80${host ? '' : ' default_server'};`,
    `server_name ${quoted(name)};`,
    'access_log /dev/stdout ingress;',
    ...(root ? [`if ($uri = /) { return 302 ${quoted(`$scheme://$http_host${root}`)}; }`] : []),
    ...[...locations].map(([match, inside]) => `location ${match} {\n${inside}\n}`),
    '}',
  ].join('\n')
}

/** A Prefix matches whole segments of a path. */
function matchesOf({ path, pathType }: Route): string[] {
  if (pathType === 'Exact') return [`= ${quoted(path)}`]
  return pathType === 'Prefix' && !path.endsWith('/') ? [`= ${quoted(path)}`, quoted(`${path}/`)] : [quoted(path)]
}

function passOf(c: Cluster, { ingress, path, backend }: Route, upstreams: Map<string, string>): string {
  const value = (name: Annotation): string => readIngressAnnotation(ingress, name)
  const addresses = listBackendAddresses(c, backend)
  if (addresses.length === 0) return 'return 503;'
  const tries = Number(value('proxy-next-upstream-tries'))
  // The controller never takes a pod out, and tries the same one again if there are few.
  const rounds = Math.ceil(tries / addresses.length)
  const name = `default-${backend.service.name}-${backend.service.port.name ?? backend.service.port.number}${tries === 3 ? '' : `-${tries}`}`
  const peers = addresses.map((address) => `server ${address} max_fails=0; `).join('')
  upstreams.set(name, `upstream ${name} { ${peers.repeat(rounds)}}`)
  const headers = {
    Host: value('upstream-vhost') || '$http_host',
    Upgrade: '$http_upgrade',
    Connection: '$connection_upgrade',
    'X-Request-ID': '$req_id',
    'X-Real-IP': '$remote_addr',
    'X-Forwarded-For': '$remote_addr',
    'X-Forwarded-Host': '$http_host',
    'X-Forwarded-Port': '$server_port',
    'X-Forwarded-Proto': '$scheme',
    'X-Forwarded-Scheme': '$scheme',
    'X-Scheme': '$scheme',
    'X-Original-Forwarded-For': '$http_x_forwarded_for',
    ...(value('x-forwarded-prefix') && { 'X-Forwarded-Prefix': value('x-forwarded-prefix') }),
  }
  return [
    ...Object.entries(headers).map(([key, text]) => `proxy_set_header ${key} ${quoted(text)};`),
    ...AS_DIRECTIVES.map((one) => `${one.replaceAll('-', '_')} ${value(one)};`),
    `client_max_body_size ${value('proxy-body-size')};`,
    ...(rewrites(ingress, path) ? [`rewrite ${quoted(`(?i)${path}`)} ${quoted(value('rewrite-target'))} break;`] : []),
    `proxy_pass http://${name};`,
  ].join('\n')
}

/** The annotations that are named after their directives. */
const AS_DIRECTIVES: readonly Annotation[] = [
  'proxy-connect-timeout',
  'proxy-send-timeout',
  'proxy-read-timeout',
  'proxy-buffering',
  'proxy-buffer-size',
  'proxy-http-version',
  'proxy-next-upstream',
  'proxy-next-upstream-tries',
]

export function listBackendAddresses(c: Cluster, backend: IngressBackend): string[] {
  const port = resolveServicePort(backend, list(c, 'Service'))
  return port === undefined ? [] : addressesBehind(c, backend.service.name, port)
}
