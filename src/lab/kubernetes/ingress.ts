import type { Ingress, IngressBackend, KubeObject } from '../../contract/kubernetes.ts'
import { patternProblem } from '../../protocols/re2/regexp.ts'

/** [NG4] What a lab reads of an Ingress. Source: https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/ */

const PREFIX = 'nginx.ingress.kubernetes.io/'
const SECONDS = { valid: /^\d{1,6}$/, example: '"60"' }
const PATH = { valid: /^\/[\w/.~$-]*$/, example: '/shop' }

/** The annotations of ingress-nginx that a lab reads, with their defaults. */
const ANNOTATIONS = {
  'rewrite-target': { otherwise: '', valid: /^[\w/.~$?&=:{}-]+$/, example: '/$2' },
  'use-regex': { otherwise: 'false', valid: /^(true|false)$/, example: '"true"' },
  'app-root': { otherwise: '', ...PATH },
  'x-forwarded-prefix': { otherwise: '', ...PATH },
  'upstream-vhost': { otherwise: '', valid: /^[\w.:$-]+$/, example: 'shop.example.com' },
  'proxy-connect-timeout': { otherwise: '5', ...SECONDS },
  'proxy-send-timeout': { otherwise: '60', ...SECONDS },
  'proxy-read-timeout': { otherwise: '60', ...SECONDS },
  'proxy-body-size': { otherwise: '1m', valid: /^\d{1,12}[kmg]?$/i, example: '8m' },
  'proxy-buffering': { otherwise: 'off', valid: /^(on|off)$/, example: '"on"' },
  'proxy-buffer-size': { otherwise: '4k', valid: /^\d{1,6}[kmg]?$/i, example: '16k' },
  'proxy-http-version': { otherwise: '1.1', valid: /^1\.[01]$/, example: '"1.0"' },
  'proxy-next-upstream': {
    otherwise: 'error timeout',
    valid: /^((error|timeout|invalid_header|non_idempotent|off|http_(50[0234]|40[34]|429))( +|$))+$/,
    example: 'error timeout',
  },
  'proxy-next-upstream-tries': { otherwise: '3', valid: /^[1-9]\d?$/, example: '"3"' },
}
export type Annotation = keyof typeof ANNOTATIONS

/** As the real controller does, it takes the default in place of an invalid value. */
export function readIngressAnnotation({ metadata }: Ingress, name: Annotation): string {
  const value = metadata.annotations?.[PREFIX + name] ?? ''
  return ANNOTATIONS[name].valid.test(value) ? value : ANNOTATIONS[name].otherwise
}

export const rewrites = (ingress: Ingress, path: string): boolean =>
  !['', path].includes(readIngressAnnotation(ingress, 'rewrite-target'))

export const isPattern = (ingress: Ingress, path: string): boolean =>
  readIngressAnnotation(ingress, 'use-regex') === 'true' || rewrites(ingress, path)

/** Annotations that ask for what a lab does anyway, or that only tune a real machine. */
const MOOT =
  /^(kubernetes\.io\/ingress\.class|kubectl\.kubernetes\.io\/.*)=|\/((force-)?ssl-redirect=false|backend-protocol=HTTP|proxy-buffers-number=.*)$/

/** What has no effect in an Ingress, by its field. */
export function ingressNotes(ingress: Ingress): [field: string, note: string][] {
  const annotations = Object.entries(ingress.metadata.annotations ?? {}).flatMap(([key, value]): [string, string][] => {
    const name = key.startsWith(PREFIX) ? key.slice(PREFIX.length) : ''
    const known = Object.hasOwn(ANNOTATIONS, name) ? ANNOTATIONS[name as Annotation] : null
    if (known ? known.valid.test(value) : MOOT.test(`${key}=${value}`)) return []
    const note = known
      ? `\`${key}\` has no effect, because its value is not valid. Write it like this: ${known.example}`
      : `\`${key}\` has no effect in a lab. docs/projects/NGINX.md lists the annotations that it reads`
    return [[`metadata.annotations.${key}`, note]]
  })
  const patterns = listIngressRoutes(ingress).flatMap(({ field, path }): [string, string][] => {
    const problem = isPattern(ingress, path) && patternProblem(path)
    return problem
      ? [[`${field}.path`, `${path} never matches in a lab (${problem}). Write it without lookarounds`]]
      : []
  })
  return [...annotations, ...patterns, ...listIngressRoutes(ingress).flatMap(refusedPath)]
}

/** Source: ValidatePathType in ingress-nginx, internal/ingress/inspector. Its earlier versions refuse a full stop too. */
function refusedPath({ field, path, pathType }: IngressRoute): [string, string][] {
  if (pathType === 'ImplementationSpecific' || /^[\w./-]*$/.test(path)) return []
  const refusal = `ingress-nginx refuses this Ingress by default, because ${path} cannot be used with \`pathType: ${pathType}\`, although a lab serves it`
  const way = 'Write `pathType: ImplementationSpecific`. That controller was retired in March 2026, so plan for another'
  return [[`${field}.path`, `${refusal}. ${way}`]]
}

export interface IngressRoute {
  field: string
  /** '' for every host. */
  host: string
  path: string
  pathType: string
  backend: IngressBackend
}

export const listIngressRoutes = ({ spec }: Ingress): IngressRoute[] =>
  (spec.rules ?? []).flatMap(({ host = '', http }, i) =>
    (http?.paths ?? []).map(({ path, pathType, backend }, j) => ({
      field: `spec.rules[${i}].http.paths[${j}]`,
      host,
      path: path || '/',
      pathType,
      backend,
    })),
  )

/** The port of the Service that a backend names; undefined if there is none. */
export function resolveServicePort({ service }: IngressBackend, objects: readonly KubeObject[]): number | undefined {
  const found = objects.find(({ kind, metadata }) => kind === 'Service' && metadata.name === service.name)
  if (found?.kind !== 'Service') return undefined
  const { name, number } = service.port
  return found.spec.ports.find((one) => (name ? one.name === name : [one.port, one.targetPort].includes(number!)))?.port
}

/** The volume in which the control plane keeps the controller's configuration. */
export const INGRESS_VOLUME = 'ingress-nginx:conf.d'
