import { expect, it } from 'vitest'
import { events, get } from '../../kernel/fake-process.ts'
import { deployment, service, TestCluster } from './harness.ts'

const backend = (name = 'orders', port: object = { number: 80 }) => ({ service: { name, port } })
const rule = (paths: [path: string, pathType: string, name?: string][], host?: string) => ({
  host,
  http: { paths: paths.map(([path, pathType, name]) => ({ path, pathType, backend: backend(name) })) },
})
const ALL = { rules: [rule([['/', 'Prefix']])] }

const ingress = (spec: object = ALL, annotations: Record<string, string> = {}) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: {
    name: 'door',
    annotations: Object.fromEntries(
      Object.entries(annotations).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]),
    ),
  },
  spec,
})

const started = (door: object, container: object = {}, replicas = 1): Promise<TestCluster> =>
  new TestCluster([door, deployment(container, {}, replicas), service()]).run(5)

/** The path that reached a pod, or else the controller's status. */
async function reached(cluster: TestCluster, ...urls: string[]): Promise<(string | number)[]> {
  const all: (string | number)[] = []
  for (const url of urls) {
    const body = await cluster.fetch(`http://${url}`)
    all.push(
      body.startsWith('orders-')
        ? events(cluster.world, 'http.request').at(-1)!.path
        : Number(/<title>(\d+)/.exec(body)?.[1]),
    )
  }
  return all
}

it('[NG4] routes by host, and by Exact and Prefix paths', async () => {
  const paths = rule([
    ['/shop', 'Prefix'],
    ['/shop/admin', 'Exact', 'none'],
    ['/one', 'Exact'],
    ['/any', 'ImplementationSpecific'],
  ])
  const cluster = await started(ingress({ rules: [paths, rule([['/', 'Prefix']], 'shop.example.com')] }))
  const local = '/shop /shop/a?b /shopping /shop/admin /shop/admin/a /one /one/a /anything /'.split(' ')
  expect(await reached(cluster, ...local.map((path) => `localhost${path}`), 'shop.example.com/x')).toEqual([
    '/shop',
    '/shop/a?b',
    404,
    503,
    '/shop/admin/a',
    '/one',
    404,
    '/anything',
    404,
    '/x',
  ])
  const headers = Object.fromEntries(events(cluster.world, 'http.request').at(-1)!.headers)
  expect(headers).toMatchObject({
    Host: 'shop.example.com',
    'X-Forwarded-Proto': 'http',
    'X-Request-ID': expect.stringMatching(/^\w{32}$/),
  })
})

it('[NG4] gives what no rule takes to the default backend', async () => {
  const cluster = await started(
    ingress({ defaultBackend: backend(), rules: [rule([['/a', 'Prefix', 'none']], 'shop.test')] }),
  )
  expect(await reached(cluster, 'shop.test/a', 'shop.test/b', 'localhost/a')).toEqual([503, '/b', '/a'])
})

it('[NG4] rewrites a path that a pattern matches', async () => {
  const rules = [
    rule([
      ['/', 'Prefix', 'none'],
      ['/shop(/|$)(.*)', 'ImplementationSpecific'],
    ]),
  ]
  const cluster = await started(ingress({ rules }, { 'use-regex': 'true', 'rewrite-target': '/$2' }))
  expect(await reached(cluster, 'localhost/shop', 'localhost/SHOP/a/b?c', 'localhost/shopping')).toEqual([
    '/',
    '/a/b?c',
    503,
  ])
})

it('[NG4] takes the ready pods in turn, and responds with 503 without any', async () => {
  const readinessProbe = { httpGet: { path: '/from/8', port: 8000 }, periodSeconds: 1 }
  const cluster = await started(ingress(), { readinessProbe }, 2)
  expect(await reached(cluster, 'localhost/')).toEqual([503])
  await cluster.run(10)
  const two = [await cluster.fetch('http://localhost/'), await cluster.fetch('http://localhost/')]
  expect(two.sort()).toEqual(cluster.world.pods().sort())
  cluster.kubectl('scale deployment/orders --replicas=0')
  expect(await reached(await cluster.run(3), 'localhost/')).toEqual([503])
})

it('[NG4] has timeouts and a largest body, and finishes a request across a change', async () => {
  const cluster = await started(ingress(ALL, { 'proxy-read-timeout': '2', 'proxy-body-size': '1k' }))
  cluster.world.apply(get('http://localhost/', { method: 'POST', body: 'x'.repeat(1025) }))
  cluster.world.apply(get('http://localhost/silent', { timeout: 20_000 }))
  await cluster.run(1)
  cluster.apply(ingress({ rules: [rule([['/new', 'Prefix']])] }))
  await cluster.run(10)
  // A GET is tried three times.
  expect(events(cluster.world, 'http.response').map(({ status, t }) => [status, Math.round(t / 1e9)])).toEqual([
    [413, 5],
    [504, 11],
  ])
  expect(await reached(cluster, 'localhost/', 'localhost/new')).toEqual([404, '/new'])
})

it('[NG4] names what has no effect, with its line', () => {
  const door = ingress(
    { tls: [{ secretName: 'a' }], rules: [rule([['/', 'Prefix', 'order']])] },
    { 'limit-rps': '5', 'proxy-read-timeout': '2s', 'ssl-redirect': 'false' },
  )
  expect(new TestCluster([door, deployment(), service()]).request.lab.notes).toEqual([
    expect.stringMatching(/^k8s\/app.yaml:6: `nginx.ingress.kubernetes.io\/limit-rps` has no effect/),
    expect.stringMatching(/^k8s\/app.yaml:7: .*proxy-read-timeout` has no effect, because its value is not valid/),
    expect.stringMatching(/`tls` \(line 10\) has no effect/),
    expect.stringMatching(/^k8s\/app.yaml:17: there is no Service `order` with the port 80/),
  ])
})

it.each([
  ['Prefix', [expect.stringMatching(/^k8s\/app.yaml:\d+: ingress-nginx refuses .*ImplementationSpecific.* retired/)]],
  ['ImplementationSpecific', undefined],
])('[NG4] says whether the real controller refuses a pattern of the type %s', (type, notes) => {
  const door = ingress({ rules: [rule([['/api(/|$)(.*)', type]])] }, { 'rewrite-target': '/$2' })
  expect(new TestCluster([door, deployment(), service()]).request.lab.notes).toEqual(notes)
})

it.each([
  [{ ...ingress(), apiVersion: 'extensions/v1beta1' }, 'networking.k8s.io/v1'],
  [ingress({ rules: [{ http: { paths: [{ path: '/', backend: backend() }] } }] }), 'pathType must be specified'],
])('[NG4] leaves out an Ingress that a cluster refuses, and runs the rest (%#)', (door, reason) => {
  const { services, notes } = new TestCluster([door, deployment(), service()]).request.lab
  expect([services.map(({ name }) => name), notes]).toEqual([['orders'], [expect.stringContaining(reason)]])
})

it('[NG4] leaves port 80 to a LoadBalancer, and says that a later Ingress has no controller', async () => {
  const shared = await new TestCluster([
    ingress({ rules: [rule([['/a', 'Exact']])] }),
    deployment(),
    service({ type: 'LoadBalancer' }),
  ]).run(5)
  expect(await reached(shared, 'localhost/b', 'ingress-nginx/b')).toEqual(['/b', 404])
  const late = new TestCluster([deployment(), service()])
  late.apply(ingress())
  expect(events(late.world, 'problem')).toMatchObject([{ message: expect.stringContaining('without a controller') }])
})

it('[NG4] is known to kubectl', async () => {
  const cluster = await started(ingress({ ingressClassName: 'nginx', rules: [rule([['/a', 'Prefix']], 'shop.test')] }))
  expect(cluster.kubectl('get ing')).toBe(
    'NAME   CLASS   HOSTS       ADDRESS     PORTS   AGE\ndoor   nginx   shop.test   localhost   80      5s\n',
  )
  expect(cluster.kubectl('describe ingress door')).toMatch(/shop\.test\s+\/a\s+orders:80 \(10\.0\.0\.\d+:8000\)/)
  expect(cluster.kubectl('delete ingress door')).toContain('ingress.networking.k8s.io "door" deleted')
  expect(cluster.kubectl('delete ingress door')).toContain('ingresses.networking.k8s.io "door" not found')
  expect(await reached(cluster, 'shop.test/a')).toEqual([404])
})

const renamed = (object: object): object => JSON.parse(JSON.stringify(object).replaceAll('orders', 'gateway'))

it('[NG1] runs a Deployment of nginx with the configuration in its ConfigMap', async () => {
  const site = 'server {\n  location /shop/ { proxy_pass http://orders/; }\n  limit_rate 1k;\n}\n'
  const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'site' }, data: { 'site.conf': site } }
  const pods = deployment(
    { image: 'nginx:1.27', volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }] },
    { volumes: [{ name: 'site', configMap: { name: 'site' } }] },
  )
  const outer = renamed(service({ ports: [{ port: 80 }] }))
  const cluster = await new TestCluster([map, renamed(pods), outer, deployment(), service()]).run(5)
  expect(cluster.request.lab.notes).toEqual([expect.stringMatching(/^k8s\/app.yaml:9: `limit_rate` has no effect/)])
  expect(await reached(cluster, 'gateway/shop/a')).toEqual(['/a'])
})

it('[NG1] runs a Deployment of nginx with the configuration in its image', async () => {
  const files = {
    'gateway/Dockerfile': 'FROM nginx\nCOPY site.conf /etc/nginx/conf.d/default.conf\n',
    'gateway/site.conf': 'server { location /shop/ { proxy_pass http://orders/; } }',
  }
  const cache = deployment(
    { volumeMounts: [{ name: 'a', mountPath: '/cache' }] },
    { volumes: [{ name: 'a', emptyDir: {} }] },
  )
  const own = [cache, service({ ports: [{ port: 80 }] })].map(renamed)
  const cluster = await new TestCluster([...own, deployment(), service()], 1, files).run(5)
  expect(await reached(cluster, 'gateway/shop/a')).toEqual(['/a'])
})
