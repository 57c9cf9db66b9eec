import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { parseDocument } from 'yaml'
import { buildExportedProject } from '../../src/page/playground/download/adapters/export-project.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { repositoryFiles } from '../../src/page/playground/download/repository.ts'
import { readKit } from '../../src/node/python-sources.ts'
import { readExported } from '../../src/cli/commands/export.ts'
import { isProcessFault } from '../../src/contract/fault-targets.ts'
import { selectTextFiles } from '../../src/contract/files.ts'
import type { Lesson, SavedFault } from '../../src/contract/lesson.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { generateImageFiles, parsePinnedVersions } from '../../src/lab/export/dockerfile.ts'
import { exportProject } from '../../src/lab/export/project.ts'

const ROOT = fileURLToPath(new URL('../../', import.meta.url))
const foldersIn = (of: string) =>
  fs
    .readdirSync(path.join(ROOT, of), { withFileTypes: true })
    .filter((one) => one.isDirectory())
    .map(({ name }) => `${of}/${name}`)
const kit = await readKit()

/** Ports that a lesson's services use without `ports` or `expose`. */
const UNDECLARED: Record<string, Record<string, number[]>> = {
  'lessons/01-rest-apis/16-slow-database': { courier: [8002] },
  'lessons/02-one-to-many/08-service-tokens': { payments: [8002], mail: [8002], safe: [8002] },
  'lessons/02-one-to-many/16-openid-connect': { id: [8003], portal: [8002], orders: [8001] },
  'lessons/05-observability/02-metrics': { orders: [8001], payments: [8002] },
  'lessons/05-observability/04-alerts': { orders: [8001], payments: [8002], phone: [8003] },
  'lessons/05-observability/06-dashboard': { orders: [8001], payments: [8002] },
  'lessons/07-models/04-features': { shop: [8002] },
}

const files = {
  'compose.yaml': `services:
  orders:
    build: ./orders
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    ports: ["8001:8001"]
    environment: {PAYMENTS_URL: "http://payments:8002"}
    networks: [front]
  payments:
    build: ./payments
    command: uvicorn main:app --port 8002
    expose: [8002]
  kafka:
    image: apache/kafka:4.0.0
networks: {front: {}}
`,
  'orders/main.py':
    'import os, json\nimport httpx\nfrom fastapi import FastAPI\nfrom aiokafka import AIOKafkaProducer\n',
  'payments/main.py': 'import yaml\n',
  'payments/Dockerfile': 'FROM mine\n',
}
const lab = readLab(files).lab!
const exported = (...given: Parameters<typeof exportProject>): Record<string, string> =>
  selectTextFiles(exportProject(...given))
const project = exported(
  {
    title: 'Orders',
    files,
    lab,
    checks: { 'checks/test_a.py': 'def test_a(lab): pass\n' },
    faults: [],
    hasWorld: false,
  },
  kit,
)
interface Network {
  ipv4_address?: string
  aliases?: string[]
}
interface Override {
  services: Record<string, { networks: Record<string, Network>; ports?: string[] }>
  networks: Record<string, { ipam?: { config: { subnet: string }[] } }>
}
const overrideOf = (one: Record<string, string>) =>
  parseDocument(one['compose.override.yaml']!, { logLevel: 'silent' }).toJS() as Override

describe('a project for one’s own machine', () => {
  it('keeps the learner’s files as they are, and adds what is missing', () => {
    for (const [name, text] of Object.entries(files)) expect(project[name]).toBe(text)
    expect(project['orders/Dockerfile']).toBe(
      'FROM python:3.14-slim\nENV PYTHONUNBUFFERED=1\nWORKDIR /app\nCOPY . .\nRUN pip install --no-cache-dir -r requirements.txt\n',
    )
    expect(project['payments/Dockerfile']).toBe('FROM mine\n')
    expect(project['README.md']).toMatch(/\npip install pytest aiokafka==[\d.]+\npytest checks\n/)
    expect(Object.keys(project)).toEqual(
      expect.arrayContaining([
        'README.md',
        'pytest.ini',
        'checks/test_a.py',
        'faultline/plugin.py',
        'faultline/lab.py',
        'faultline/tap.py',
      ]),
    )
  })

  it('leaves a README of the folder’s own where it is', () => {
    const made = exported(
      { title: 'Orders', files: { ...files, 'README.md': 'mine' }, lab, checks: {}, faults: [], hasWorld: false },
      kit,
    )
    expect(made['README.md']).toBe('mine')
    expect(made['FAULTLINE.md']).toContain('docker compose up --build --detach')
  })

  it('has all that its plugin imports, from the page and from the command line', () => {
    const lesson = { title: 'Orders', checks: {}, faults: [] as SavedFault[] } as Lesson
    for (const made of [project, selectTextFiles(buildExportedProject(lesson, files, false))]) {
      const own = Object.entries(made).filter(([name]) => name.startsWith('faultline/') && name.endsWith('.py'))
      const imported = own.flatMap(([name, text]) =>
        [...text.matchAll(/^from \.(\w*) import (.+)$/gm)].flatMap(([, module, names]) =>
          (module ? [module] : names!.split(', ')).map((one) => [name, `faultline/${one}.py`] as const),
        ),
      )
      expect(imported.filter(([, needed]) => !(needed in made))).toEqual([])
      expect(imported.length).toBeGreaterThan(10)
    }
  })

  it('never pins both functions-framework and cloudevents, whose versions in the sandbox conflict', () => {
    const pinnedIn = (list: string | undefined) => list!.match(/^(cloudevents|functions-framework)(?===)/gm)
    const pins = parsePinnedVersions('cloudevents==2.2.0\nfunctions-framework==3.10.2\n')
    const orders = lab.services[0]!
    const events = { ...files, 'orders/events.py': 'import cloudevents\n' }
    expect(pinnedIn(generateImageFiles('orders', [orders], events, pins)['orders/requirements.txt'])).toEqual([
      'cloudevents',
    ])
    for (const image of [
      generateImageFiles('orders', [{ ...orders, command: ['functions-framework', '--target=hello'] }], events, pins),
      generateImageFiles('orders', [orders], { ...events, 'orders/main.py': 'import functions_framework\n' }, pins),
    ])
      expect(pinnedIn(image['orders/requirements.txt'])).toEqual(['functions-framework'])
  })

  it.each<[string, Record<string, string>, string]>([
    ['', {}, 'uvicorn'],
    [
      'import os, yaml as y, jwt\ndef f():\n    from redis.asyncio import Redis\n# import flask',
      {},
      'pyjwt pyyaml redis uvicorn',
    ],
    [
      'from fastapi import Form\nfrom pydantic import EmailStr\na = Form()',
      {},
      'email-validator fastapi pydantic python-multipart uvicorn',
    ],
    [
      'from sqlmodel import create_engine',
      { URL: 'postgresql+psycopg://db/shop' },
      'psycopg[binary] sqlalchemy[asyncio] sqlmodel uvicorn',
    ],
    ['from faststream.kafka import KafkaBroker', {}, 'aiokafka faststream[cli] uvicorn'],
  ])('[PG13] a service without a list of packages gets those that it uses: %j', (main, environment, names) => {
    const service = { ...lab.services[0]!, environment }
    const image = generateImageFiles(
      'orders',
      [service],
      { ...files, 'orders/main.py': main },
      parsePinnedVersions(kit.lock),
    )
    expect(image['orders/requirements.txt']!.match(/^\S+(?===)/gm)!.join(' ')).toBe(names)
  })

  it('[PG13] a service that chooses its imports while it runs gets all packages', () => {
    const own = { ...files, 'orders/main.py': 'import importlib\nimportlib.import_module(name)' }
    const list = generateImageFiles('orders', [lab.services[0]!], own, parsePinnedVersions(kit.lock))[
      'orders/requirements.txt'
    ]!
    expect(list.split('\n').length).toBeGreaterThan(100)
  })

  it('[D18] a milestone lists the learner’s files, and its diagram has no client that calls a partner', async () => {
    const milestones = (await loadLessons(path.join(ROOT, 'lessons'))).filter(({ lesson }) => lesson.milestone)
    expect(milestones).toHaveLength(6)
    for (const { lesson } of milestones) {
      const asked: string[] = []
      await repositoryFiles(lesson, (actions) => {
        asked.push(...actions.flatMap((action) => (action.do === 'send' ? new URL(action.request.url).hostname : [])))
        return Promise.resolve({ id: '', seed: 1, events: [] })
      })
      expect([...new Set(asked)], lesson.id).toEqual(['api'])
    }
    const { lesson } = milestones[1]!
    const made = selectTextFiles(buildExportedProject(lesson, { ...lesson.start, ...lesson.solution }, false))
    const [, own, given, added] = /## Which files are yours\n\n(.*?)\n\n(.*?)\n\n(.*?)\n/s.exec(made['FAULTLINE.md']!)!
    expect(own!.match(/(?<=`)[^`\n]+(?=`)/g)).toEqual(
      Object.keys(lesson.solution)
        .filter((file) => !['services/Dockerfile', 'services/database.py'].includes(file))
        .sort(),
    )
    expect(given).toBe(
      'The lesson gave you `checks/`, `compose.yaml`, `contract/`, `partners/`, `services/Dockerfile`, `services/database.py`.',
    )
    expect(added).toBe(
      'The download added `.dockerignore`, `AGENTS.md`, `FAULTLINE.md`, `compose.override.yaml`, `faultline/`, ' +
        '`pytest.ini`, `services/uv.lock`.',
    )
  })

  it('a Dockerfile installs what the service declares, and the server that its command names', () => {
    const pins = new Map([
      ['uvicorn', '0.58'],
      ['fastapi-cli', '0.1'],
    ])
    const [orders] = lab.services
    const made = (more: Record<string, string>) => generateImageFiles('orders', [orders!], { ...files, ...more }, pins)
    expect(made({})['orders/requirements.txt']).toMatch(/\nuvicorn==0.58\n$/)
    const declared = made({ 'orders/requirements.txt': 'fastapi\n' })
    expect(Object.keys(declared)).toEqual(['orders/Dockerfile'])
    expect(declared['orders/Dockerfile']).toMatch(
      /COPY \. \.\nRUN pip install --no-cache-dir -r requirements\.txt\nRUN pip install --no-cache-dir uvicorn\n$/,
    )
    expect(
      made({ 'orders/pyproject.toml': '[project]\nname = "orders"\ndependencies = ["fastapi"]\n' })[
        'orders/Dockerfile'
      ],
    ).toContain("['project']['dependencies']")
    expect(
      made({ 'orders/pyproject.toml': '[tool.poetry.dependencies]\npython = "^3.12"\n' })['orders/Dockerfile'],
    ).toContain('poetry install')
    expect(made({ 'orders/pyproject.toml': '[tool.ruff]\nline-length = 99\n' })['orders/requirements.txt']).toContain(
      'uvicorn==0.58',
    )
  })

  it('a Dockerfile has the program that a healthcheck runs', () => {
    const checked = {
      ...files,
      'compose.yaml': files['compose.yaml'].replace(
        '    ports:',
        '    healthcheck: {test: ["CMD", "curl", "-f", "http://localhost:8001/"]}\n    ports:',
      ),
    }
    const made = exportProject(
      { title: 'Orders', files: checked, lab: readLab(checked).lab!, checks: {}, faults: [], hasWorld: false },
      kit,
    )
    expect(made['orders/Dockerfile']).toContain('apt-get install -y --no-install-recommends curl ')
    expect(project['orders/Dockerfile']).not.toContain('apt-get')
    expect(made['compose.override.yaml']).not.toContain('healthcheck')
    const own = exportProject(
      {
        title: 'Orders',
        files: { ...checked, 'orders/Dockerfile': 'FROM python:3.14-slim\n' },
        lab: readLab(checked).lab!,
        checks: {},
        faults: [],
        hasWorld: false,
      },
      kit,
    )
    expect(Object.keys(own)).not.toContain('orders/requirements.txt')
    expect((overrideOf(selectTextFiles(own)).services['orders'] as { healthcheck?: object }).healthcheck).toEqual({
      test: [
        'CMD',
        'python',
        '-c',
        "import urllib.request; urllib.request.urlopen('http://localhost:8001/', timeout=10)",
      ],
    })
  })

  it('leaves a Compose override of the project’s own in its place, and is read after it', () => {
    const own = { ...files, 'compose.override.yaml': 'services: {}\n', '.env': 'MODE=a' }
    const made = exportProject({ title: 'Orders', files: own, lab, checks: {}, faults: [], hasWorld: false }, kit)
    expect(made['compose.override.yaml']).toBe('services: {}\n')
    expect(made['compose.faultline.yaml']).toContain('toxiproxy')
    expect(made['.env']).toBe(
      'MODE=a\nCOMPOSE_PATH_SEPARATOR=:\nCOMPOSE_FILE=compose.yaml:compose.override.yaml:compose.faultline.yaml\n',
    )
  })

  it('puts toxiproxy where every other service’s name leads to, and the service itself under a name of its own', () => {
    const { services, networks } = overrideOf(project)
    expect(services['orders']!.networks).toEqual({ 'at-orders': { aliases: ['orders-itself'] } })
    expect(services['toxiproxy']!.networks['at-orders']!.aliases).toEqual(['payments', 'kafka'])
    expect(services['toxiproxy']!.networks['at-brokers']!.aliases).toEqual(['orders', 'payments'])
    const links = JSON.parse(project['faultline/toxiproxy.json']!) as {
      name: string
      listen: string
      upstream: string
    }[]
    const taps = (
      JSON.parse(project['faultline/tap.json']!) as {
        links: { name: string; listen: string; upstreams: Record<string, string>; raw: boolean }[]
      }
    ).links
    expect(links.map(({ name }) => name)).toEqual([
      'orders-payments-8002',
      'orders-kafka-9092',
      'payments-orders-8001',
      'payments-kafka-9092',
      'client-orders-8001',
      'client-payments-8002',
      'client-kafka-9092',
    ])
    for (const link of links.filter(({ name }) => !name.startsWith('client'))) {
      const caller = link.name.split('-')[0]!
      expect(link.listen.split(':')[0]).toBe(services['toxiproxy']!.networks[`at-${caller}`]!.ipv4_address)
      expect(networks[`at-${caller}`]!.ipam!.config[0]!.subnet.split('.')[2]).toBe(link.listen.split('.')[2])
    }
    // Each link uses its own listener of the tap.
    expect(links.map(({ upstream }) => upstream.split(':')[1])).toEqual(taps.map(({ listen }) => listen.split(':')[1]))
    expect(taps.map(({ upstreams }) => upstreams)).toContainEqual({ payments: 'payments-itself:8002' })
    expect(taps.filter(({ raw }) => raw).map(({ name }) => name)).toEqual([
      'orders-kafka-9092',
      'payments-kafka-9092',
      'client-kafka-9092',
    ])
  })

  it('gives each replica a container and links of its own, under the name of its service', () => {
    const twice = {
      ...files,
      'compose.yaml': files['compose.yaml'].replace(
        '    expose: [8002]\n',
        '    expose: [8002]\n    deploy: {replicas: 2}\n',
      ),
    }
    const made = exported(
      { title: 'Orders', files: twice, lab: readLab(twice).lab!, checks: {}, faults: [], hasWorld: false },
      kit,
    )
    const { services } = overrideOf(made)
    expect(services['payments']).toMatchObject({
      deploy: { replicas: 1 },
      networks: { 'at-payments-1': { aliases: ['payments-1-itself'] } },
    })
    expect(services['payments-2']).toMatchObject({
      extends: { file: 'compose.yaml', service: 'payments' },
      deploy: { replicas: 1 },
      networks: { 'at-payments-2': { aliases: ['payments-2-itself'] } },
    })
    expect(services['toxiproxy']!.networks['at-payments-2']!.aliases).toEqual(['orders', 'kafka'])
    const { links } = JSON.parse(made['faultline/tap.json']!) as {
      links: { name: string; upstreams: Record<string, string> }[]
    }
    expect(links.find(({ name }) => name === 'orders-payments-8002')!.upstreams).toEqual({
      'payments-1': 'payments-1-itself:8002',
      'payments-2': 'payments-2-itself:8002',
    })
    expect(links.map(({ name }) => name)).toContain('payments-2-kafka-9092')
  })

  it('lets Prometheus reach the services as they reach each other, through toxiproxy', () => {
    const watched = {
      ...files,
      'compose.yaml': files['compose.yaml'].replace(
        '  kafka:\n    image: apache/kafka:4.0.0\n',
        '  prometheus:\n    image: prom/prometheus\n',
      ),
    }
    const made = exported(
      { title: 'Orders', files: watched, lab: readLab(watched).lab!, checks: {}, faults: [], hasWorld: false },
      kit,
    )
    expect(overrideOf(made).services['prometheus']!.networks).toEqual({
      'at-prometheus': { aliases: ['prometheus-itself'] },
    })
    const { links } = JSON.parse(made['faultline/tap.json']!) as { links: { name: string; raw: boolean }[] }
    expect(links.filter(({ name }) => name.includes('prometheus')).map(({ name, raw }) => [name, raw])).toEqual(
      [
        'orders-prometheus-9090',
        'payments-prometheus-9090',
        'prometheus-orders-8001',
        'prometheus-payments-8002',
        'client-prometheus-9090',
      ].map((name) => [name, false]),
    )
  })

  it.each([
    [
      '  cart: {build: ./payments, command: uvicorn main:app --port 8002, expose: [8002]}',
      '`payments` and `cart` use 8002',
    ],
    ['  front: {image: nginx}', 'does not include `front`'],
  ])('[PG13] connects the services directly if toxiproxy would cut one off: %s', (service, why) => {
    const own = { ...files, 'compose.yaml': files['compose.yaml'].replace('  kafka:', `${service}\n  kafka:`) }
    const given = { title: 'Orders', files: own, lab: readLab(own).lab!, checks: {}, faults: [], hasWorld: false }
    const made = exported(given, kit)
    expect(made['compose.override.yaml']).not.toMatch(/toxiproxy|networks/)
    expect(made['README.md']).toContain(why)
  })

  it('takes the place of networks that the file names: in two networks a name would be two services', () => {
    expect(project['compose.override.yaml']).toMatch(/orders:\n {4}networks: !override\n/)
    expect(project['compose.override.yaml']).toMatch(/payments:\n {4}networks:\n/)
  })

  it.each([
    ['its command', 'uvicorn main:app --port 8002', 'none'],
    ['a caller’s address', 'python main.py', 'http://payments:8002/v1'],
    ['one of several addresses', 'python main.py', 'payments:0,payments:8002,payments:99999'],
  ])('forwards a port that only %s names', (_, command, address) => {
    const compose = `services:
  orders: {build: ./orders, command: python main.py, environment: {PAYMENTS: "${address}"}}
  payments: {build: ./payments, command: ${JSON.stringify(command)}}
`
    const own = { ...files, 'compose.yaml': compose }
    const made = exported(
      { title: '', files: own, lab: readLab(own).lab!, checks: {}, faults: [], hasWorld: false },
      kit,
    )
    expect(made['faultline/toxiproxy.json']!.match(/"orders-payments-\d+"/g)).toEqual(['"orders-payments-8002"'])
  })

  it.each([...foldersIn('lessons').flatMap(foldersIn), ...foldersIn('sandbox-templates')])(
    '%s can be exported, and the checks reach every port',
    async (folder) => {
      const one = await readExported(path.join(ROOT, folder), false)
      const made = exported(one, kit)
      // A cluster is exported for kubectl, without checks.
      if (one.lab.cluster) return expect(made['FAULTLINE.md'] ?? made['README.md']).toContain('kubectl apply -f ')
      const { client, links, processes } = JSON.parse(made['faultline/lab.json']!) as {
        client: Record<string, string>
        processes: Record<string, { service: string }>
        links: { name: string; from: string; to: string }[]
      }
      expect(Object.keys(client)).toEqual(
        one.lab.services.flatMap(({ name, ports }) =>
          [...ports, ...(UNDECLARED[folder]?.[name] ?? [])].map((port) => `${name}:${port}`),
        ),
      )
      for (const { spec, scope } of one.faults) {
        if (scope.from === undefined && scope.to === undefined) continue
        // The outside world is not exported.
        if (one.hasWorld && scope.to?.includes('.')) continue
        const serviceOf = (name: string) => processes[name]?.service
        const hasLink = links.some(
          ({ from, to }) => [from, serviceOf(from)].includes(scope.from ?? from) && (scope.to ?? to) === to,
        )
        // A worker can be killed although nothing connects to it.
        const hasProcess = Object.keys(processes).some((name) => [name, serviceOf(name)].includes(scope.to))
        expect(isProcessFault(spec.type) ? hasProcess : hasLink, JSON.stringify(scope)).toBe(true)
      }
      const { toxiproxy } = overrideOf(made).services
      const listeners = (JSON.parse(made['faultline/toxiproxy.json']!) as { listen: string }[]).map((one) => one.listen)
      const canListen = new Set(listeners).size === listeners.length
      expect(new Set(toxiproxy?.ports).size).toBe(canListen ? Object.keys(client).length + 1 : 0)
    },
  )
})
