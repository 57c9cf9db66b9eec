import { describe, expect, it } from 'vitest'
import type { World } from '../../src/kernel/index.ts'
import { examineProject } from '../../src/lab/doctor/examine.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { SECOND, type Ns } from '../../src/lib/time.ts'
import { booted, events, get, printed } from '../kernel/fake-process.ts'
import { echoServer } from '../kernel/scripts.ts'

/** What nginx does with requests is compared with the real one in tests/conformance/nginx. Here it is part of a lab. */

const MOUNTED = 'image: nginx:1.27, volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]'
const site = (inside = '', target = 'api:8000'): string =>
  `server {\n  listen 80;\n  location / {\n    proxy_pass http://${target};\n    ${inside}\n  }\n}\n`

const project = (files: Record<string, string>, gateway = MOUNTED, more = ''): Record<string, string> => ({
  'api/main.py': '',
  'compose.yaml': `services:
  gateway: {ports: ["8080:80"], ${gateway}}
  api: {build: ./api, command: python main.py${more}}
  web: {image: "node:22", ports: ["3000:3000"]}
`,
  ...files,
})

const notesOf = (files: Record<string, string>): string[] =>
  readLab(files).lab!.notes!.filter((note) => !note.includes('`web` is left out'))

async function started(files: Record<string, string>, delay: Ns = 0): Promise<World> {
  const { lab, problems } = readLab(files)
  expect(problems).toEqual([])
  const world = await booted({ lab: lab!, files, scripts: { api: echoServer(8000, delay) } })
  await world.runUntil(SECOND)
  return world
}

/** The status and the body of the response, or the error. */
async function ask(world: World, path = '/a', port = 8080): Promise<string> {
  const first = world.log.events.length
  world.apply(get(`http://localhost:${port}${path}`))
  await world.runUntil(world.now + 4 * SECOND)
  const last = world.log.events
    .slice(first)
    .findLast(({ kind }) => kind === 'http.response' || kind === 'client.failed')
  if (last?.kind === 'http.response') return `${last.status} ${last.body.text}`
  return last?.kind === 'client.failed' ? last.error : 'nothing'
}

const logOf = (world: World): string => printed(world, 'gateway').join('')
const PASSED = '200 api: GET /a HTTP/1.0'

describe('the configuration of nginx', () => {
  const built = (lines: string) => ({ 'nginx/Dockerfile': `FROM nginx:1.25-alpine\n${lines}` })
  const template = site('proxy_set_header Host $host;', '${API}:8000')

  it.each<[string, Record<string, string>, string]>([
    ['a mounted site', { 'site.conf': site() }, MOUNTED],
    ['a mounted folder', { 'conf/a.conf': site() }, 'image: nginx, volumes: ["./conf:/etc/nginx/conf.d"]'],
    [
      'a main file with includes',
      { 'n.conf': 'events {}\nhttp { include mime.types; include sites/*; }', 'sites/a': site() },
      'image: nginx, volumes: ["./n.conf:/etc/nginx/nginx.conf", "./sites:/etc/nginx/sites"]',
    ],
    [
      'the file that -c names',
      { 'n.conf': `events {}\nhttp { ${site()} }` },
      'image: nginx, volumes: ["./n.conf:/n.conf"], command: [nginx, -c, /n.conf, -g, "daemon off;"]',
    ],
    [
      'a Dockerfile that removes the default site',
      {
        ...built('RUN rm /etc/nginx/conf.d/default.conf\nCOPY nginx.conf /etc/nginx/conf.d'),
        'nginx/nginx.conf': site(),
      },
      'build: ./nginx',
    ],
    [
      'a template',
      { 't/default.conf.template': template },
      'image: nginx, volumes: ["./t:/etc/nginx/templates"], environment: {API: api}',
    ],
    [
      'a start script with envsubst',
      {
        ...built('COPY . /\nENV HOST=api\nCMD ["/run.sh"]'),
        'nginx/site.tpl': template,
        'nginx/run.sh': `#!/bin/sh\nset -e\nexport API=\${HOST:-x}\nenvsubst '$API' < /site.tpl > /etc/nginx/conf.d/default.conf\nexec nginx -g 'daemon off;'\n`,
      },
      'build: ./nginx',
    ],
  ])('[NG1] comes from %s', async (_, files, gateway) => {
    expect(notesOf(project(files, gateway))).toEqual([])
    expect(await ask(await started(project(files, gateway)))).toBe(PASSED)
  })

  it("[NG1] keeps the image's own site, which takes the requests for localhost", async () => {
    const files = project({ 'a.conf': site() }, 'image: nginx, volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]')
    expect(await ask(await started(files), '/')).toContain('Welcome to nginx!')
  })

  it('[NG1] has each directive without an effect named with its line, also by doctor, except for tuning', async () => {
    const files = project({
      'site.conf': site(
        'sendfile on; proxy_buffers 8 4k;\nlimit_req zone=a;\nadd_header A $ssl_cipher;\nlocation ~ a(?!b) { uwsgi_pass api:1; }',
      ),
    })
    const { findings } = await examineProject(files, async () => [])
    expect(
      findings.filter(({ file }) => file === 'site.conf').map(({ line, message }) => `${line} ${message}`),
    ).toEqual([
      expect.stringMatching(/^6 `limit_req` has no effect/),
      expect.stringMatching(/^8 a\(\?!b\) never matches/),
      expect.stringMatching(/^8 this location responds with 502, .*`uwsgi_pass`/),
      expect.stringMatching(/^7 \$ssl_cipher is empty/),
    ])
  })

  it.each([
    [
      site('proxy_read_timeout soon;'),
      '"proxy_read_timeout" directive invalid value in /etc/nginx/conf.d/default.conf:5',
    ],
    [site('proxy_read_timout 2s;'), 'unknown directive "proxy_read_timout" in /etc/nginx/conf.d/default.conf:5'],
    [site('', 'apj:8000'), 'host not found in upstream "apj" in /etc/nginx/conf.d/default.conf:4'],
    [`events {}\nhttp { ${site()} }`, '"events" directive is not allowed here in /etc/nginx/conf.d/default.conf:1'],
  ])('[NG1] ends nginx, and only nginx, if it has a mistake (%#)', async (text, message) => {
    const world = await started(project({ 'site.conf': text }))
    expect(events(world, 'process.exit')).toMatchObject([
      { process: 'gateway', code: 1, detail: `nginx: [emerg] ${message}` },
    ])
  })

  it("[NG1] has a template's mistake named in the template", () => {
    const files = { 't/a.conf.template': site('return;') }
    expect(notesOf(project(files, 'image: nginx, volumes: ["./t:/etc/nginx/templates"]'))).toEqual([
      expect.stringMatching(/^t\/a.conf.template:5: nginx does not start: invalid number of arguments/),
    ])
  })
})

describe('nginx in a lab', () => {
  it('[NG2] responds with 504 after its timeout, and logs it as the real one does', async () => {
    const world = await started(project({ 'site.conf': site('proxy_read_timeout 2s;') }), 3 * SECOND)
    expect(await ask(world)).toMatch(/^504 /)
    expect(logOf(world)).toMatch(
      /\[error\] 29#29: \*1 upstream timed out \(110: Connection timed out\) while reading response header from upstream, client: [\d.]+, server: , request: "GET \/a HTTP\/1.1", upstream: "http:\/\/10.0.0.2:8000\/a", host: "localhost:8080"\n[\d.]+ - - \[.*\] "GET \/a HTTP\/1.1" 504 167 "-" /,
    )
  })

  it('[NG2] meets the faults of its links', async () => {
    const world = await started(project({ 'site.conf': site('proxy_connect_timeout 1s;') }))
    world.apply({ type: 'arm', id: 'f', spec: { type: 'partition' }, scope: { from: 'gateway', to: 'api' } })
    expect(await ask(world)).toMatch(/^504 /)
    expect(logOf(world)).toContain('upstream timed out (110: Connection timed out) while connecting to upstream')
  })

  it('[NG2] takes replicas in turn, and passes over one that has crashed', async () => {
    const world = await started(project({ 'site.conf': site() }, MOUNTED, ', scale: 2'))
    const two = async () => [await ask(world), await ask(world)].map((text) => text.slice(0, 9))
    expect(await two()).toEqual(['200 api-1', '200 api-2'])
    world.apply({ type: 'crash', process: 'api-1' })
    expect(await two()).toEqual(['200 api-2', '200 api-2'])
    expect(logOf(world)).toMatch(
      /connect\(\) failed \(111: Connection refused\).*\n.*upstream server temporarily disabled/,
    )
  })

  it('[NG2] tells the log for which request it calls, so that a trace goes through it', async () => {
    const world = await started(project({ 'site.conf': site() }))
    await ask(world)
    const [outer, inner] = events(world, 'http.request')
    expect(inner).toMatchObject({ from: 'gateway', to: 'api', aside: { work: [outer!.conn, expect.any(Number)] } })
  })

  it('[NG2] [C1] goes on from a checkpoint in the middle of a request', async () => {
    const world = await started(project({ 'site.conf': site() }), 2 * SECOND)
    world.apply(get('http://localhost:8080/a'))
    await world.runUntil(2 * SECOND)
    const checkpoint = world.checkpoint()!
    const rest = async () => (await world.runUntil(5 * SECOND), structuredClone(events(world, 'http.response')))
    const first = await rest()
    await world.restore(checkpoint)
    expect(await rest()).toEqual(first)
    expect(first.map(({ status }) => status)).toEqual([200, 200])
  })

  it('[NG2] ends a circle of requests to itself', async () => {
    const world = await started(project({ 'site.conf': site('', '127.0.0.1:80') }))
    expect(await ask(world)).toMatch(/^500 /)
  })

  it('[NG2] serves mounted pages', async () => {
    const files = project({ 'html/index.html': 'Hello' }, 'image: nginx, volumes: ["./html:/usr/share/nginx/html"]')
    expect(await ask(await started(files), '/')).toBe('200 Hello')
  })
})

describe('what a lab leaves out', () => {
  it('[NG3] does not keep nginx from starting, and is named when a request is meant for it', async () => {
    const world = await started(project({ 'site.conf': site('location /web { proxy_pass http://web:3000; }') }))
    expect(await ask(world)).toBe(PASSED)
    expect(await ask(world, '/web')).toMatch(/^502 /)
    expect(events(world, 'problem')).toMatchObject([{ message: expect.stringContaining('`web` is left out') }])
  })

  it("[NG3] may be a front end's build, while its proxy works", async () => {
    const files = project(
      {
        'ui/Dockerfile':
          'FROM node:22 AS b\nRUN npm run build\nFROM nginx\nCOPY --from=b /dist /usr/share/nginx/html\nCOPY s.conf /etc/nginx/conf.d/default.conf',
        'ui/s.conf': site(),
      },
      'build: ./ui',
    )
    expect(notesOf(files)).toEqual([expect.stringMatching(/^ui\/Dockerfile:4: .*node:22/)])
    expect(await ask(await started(files))).toBe(PASSED)
  })

  it.each(['image: traefik', 'image: nginx'])('[NG3] is named by a request to its port: %s', async (gateway) => {
    expect(await ask(await started(project({}, gateway)))).toBe(
      'connection refused: port 8080 belongs to `gateway`, which the lab leaves out; call the other services by their names',
    )
  })

  it('[NG3] includes an nginx whose entry it cannot read, and says why', () => {
    const files = project({ 'site.conf': site() }, `${MOUNTED}, network_mode: host`)
    expect(readLab(files).lab!.services.map(({ name }) => name)).toEqual(['api'])
    expect(notesOf(files)).toContainEqual(
      expect.stringMatching(/`gateway` would run as nginx, but .* network mode host/),
    )
  })
})
