import { describe, expect, it } from 'vitest'
import { formatFindingLocation } from '../../../src/contract/doctor.ts'
import type { Files } from '../../../src/contract/files.ts'
import { examineProject } from '../../../src/lab/doctor/examine.ts'
import { withIgnoredSettings } from '../../../src/lab/doctor/ignored-settings.ts'
import { resolveServices, withSitePackages, type Site } from '../../../src/lab/packages/site.ts'
import { readLab } from '../../../src/lab/read-lab.ts'

const SITE: Site = {
  here: [{ name: 'passlib', version: '1.7.4', requires: ['bcrypt>=3.1.0; extra == "bcrypt"'] }],
  packages: [],
  get: () => Promise.reject(new Error('nothing is fetched')),
}
const web = (more = ''): string => `services:\n  web:\n    build: .\n${more}`
const DOCKERFILE = 'FROM python:3.14\nCOPY . .\nRUN pip install -r requirements.txt\nCMD ["python", "main.py"]\n'
const project = (files: Files): Files => ({
  'compose.yaml': web(),
  Dockerfile: DOCKERFILE,
  'main.py': '',
  'requirements.txt': '',
  ...files,
})
const labOf = (files: Files) =>
  withSitePackages(files, withIgnoredSettings(readLab(files).lab!, files), SITE, 'project')

/** Expects that doctor and a run's notes both have these, each as its place and a part of its message. */
async function expectNamed(files: Files, expected: string[]): Promise<void> {
  const { findings } = await examineProject(files, (lab) => resolveServices(files, lab, SITE, 'project'))
  const patterns = expected.map((one) => expect.stringMatching(new RegExp(`^${one.replace(' ', ': .*')}`)))
  expect(findings.map((one) => `${formatFindingLocation(one)}: ${one.message}`)).toEqual(patterns)
  expect((await labOf(files)).notes ?? []).toEqual(patterns)
}

describe('a setting without an effect is named with its line', () => {
  it.each<[Files, string[]]>([
    [{ 'compose.yaml': web('    environment: {TZ: Asia/Tokyo, PYTHONWARNINGS: error, PYTHONVERBOSE: 0}') }, []],
    [{ 'compose.yaml': web('    environment:\n      PYTHONVERBOSE: 1') }, ['compose.yaml:5 PYTHONVERBOSE']],
    [{ Dockerfile: `${DOCKERFILE}# PYTHONUNBUFFERED\nENV PYTHONUNBUFFERED=0` }, ['Dockerfile:6 never buffered']],
    [{ 'compose.yaml': web('    env_file: a.env'), 'a.env': '\nPYTHONHOME=/opt' }, ['a.env:2 PYTHONHOME']],
    [
      { 'compose.yaml': web('    command: python -ubb -X importtime main.py -v') },
      ['compose.yaml:4 -X importtime', 'compose.yaml:4 BytesWarning'],
    ],
    [{ Dockerfile: `${DOCKERFILE}RUN ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime` }, ['Dockerfile:5 is UTC']],
    [{ Dockerfile: `${DOCKERFILE}ENV TZ=Asia/Tokyo\nRUN ln -sf /usr/share/zoneinfo/$TZ /etc/localtime` }, []],
  ])('[P39] for the interpreter (%#)', (files, expected) => expectNamed(project(files), expected))

  it('[N10] in the code', () =>
    expectNamed(
      project({
        'main.py': 's.setsockopt(1, SO_KEEPALIVE, 1)\ns.setsockopt(1, SO_SNDBUF, 9)\nsetlocale(LC_ALL, "de")',
      }),
      ['main.py:2 SO_SNDBUF', 'main.py:3 setlocale'],
    ))

  it.each([
    ['s.bind(("", 0))\ns.bind((host, port))', ['main.py:2 TIME_WAIT']],
    ['s.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1)\ns.bind((host, port))', []],
  ])('[N10] for a port that is bound again (%#)', (code, expected) =>
    expectNamed(project({ 'main.py': code }), expected),
  )

  it.each([
    ['psutil>=5\npsycopg2', []],
    ['psutil==5.9.0\nonnxruntime<1.20', ['requirements.txt:2 onnxruntime 1.30.0', 'requirements.txt:1 psutil 7.0.0']],
    ['bcrypt==3.1.4', ['requirements.txt:1 bcrypt 4.3.0 runs instead']],
    ['\npasslib[bcrypt]', ['requirements.txt:2 pip would install 5.0.0']],
  ])('[P40] among the versions of stand-ins: %j', (list, expected) =>
    expectNamed(project({ 'requirements.txt': list }), expected),
  )

  const gateway = (conf: string): Files =>
    project({
      'compose.yaml': web('  door: {image: nginx, volumes: ["./nginx.conf:/etc/nginx/nginx.conf"]}'),
      'nginx.conf': conf,
    })

  it.each([
    'gzip on',
    'gzip_static on',
    'http2 on',
    'keepalive_requests 5',
    'proxy_socket_keepalive on',
    'resolver_timeout 1s',
    'resolver 127.0.0.11 valid=5s',
    'access_log /dev/stdout combined if=$args',
    'log_format json escape=json $uri',
    'upstream api { server web; keepalive 8; }',
    'server { listen 81 backlog=5; }',
  ])('[NG5] for nginx: %s', (line) =>
    expectNamed(gateway(`events {}\nhttp {\n${line}${line.endsWith('}') ? '' : ';'}\n}`), [
      'nginx.conf:3 has no effect',
    ]),
  )

  it('[NG5] but not what only tunes nginx', async () => {
    const http = 'http { gzip off; gzip_types text/css; sendfile on; proxy_buffer_size 8k; }'
    await expectNamed(gateway(`daemon off; events { worker_connections 1024; use epoll; }\n${http}`), [])
    await expectNamed(gateway(`events { worker_connections 16; }\n${http}`), ['nginx.conf:1 worker_connections'])
  })
})

it.each([
  ['passlib[bcrypt]\nbcrypt==5.0.0', ['bcrypt==5.0.0']],
  ['passlib[bcrypt]\nbcrypt<4.1', ['bcrypt==4.0.1']],
  ['bcrypt', ['bcrypt==5.0.0']],
  ['passlib[bcrypt]', undefined],
])('[P40] the stand-in for bcrypt follows the release that %j asks for', async (list, older) => {
  expect((await labOf(project({ 'requirements.txt': list }))).services[0]!.older).toEqual(older)
})
