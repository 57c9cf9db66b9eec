import { describe, expect, it } from 'vitest'
import { renderReadme } from '../../../src/course/lesson/readme.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { scaffold } from '../../../src/lab/scaffold/index.ts'
import { added, FLASK, IMPORTED, planOf, templateOf } from './projects.ts'

const REST = templateOf('rest')
const notesOf = (...planning: Parameters<typeof planOf>) =>
  planOf(...planning)
    .notes.map(({ text, code = '' }) => `${text}\n${code}`)
    .join('\n')

describe('[PG8] an addition', () => {
  it('stores an item before it publishes it, in either order', () => {
    for (const files of [added(REST, 'postgres', 'kafka'), added(REST, 'kafka', 'postgres')]) {
      expect(files['api/main.py']).toContain('    await database.save(item)\n    await kafka_producer.publish(item)\n')
      expect(files['api/main.py']).not.toContain('ITEMS')
      for (const name of ['psycopg[binary]', 'psycopg-pool', 'aiokafka'])
        expect(files['api/pyproject.toml']).toContain(`    "${name}==`)
    }
  })

  it('keeps the items in memory if the learner uses them elsewhere', () => {
    const main = `${REST['api/main.py']}\n\ndef count():\n    return len(ITEMS)\n`
    const files = added({ ...REST, 'api/main.py': main }, 'postgres')
    expect(files['api/main.py']).toContain('    ITEMS[item["id"]] = item\n    await database.save(item)\n')
    expect(files['api/database.py']).toContain('@router.get("/db/items")')
  })

  it('says which fields of an item the table lacks', () => {
    const main = REST['api/main.py']!.replace('name: str', 'name: str\n    price: int = 0')
    expect(notesOf({ ...REST, 'api/main.py': main }, 'postgres')).toContain('no column for `price`')
  })

  it('takes free names and ports the second time', () => {
    const { lab } = readLab(added(REST, 'service', 'service', 'function', 'function'))
    expect(lab!.services.map(({ name, published }) => `${name}:${published[0]!.host}`)).toEqual([
      'api:8001',
      'inventory:8002',
      'inventory2:8003',
      'labeller:9000',
      'labeller2:9001',
    ])
  })

  it('connects a later service to Prometheus and Jaeger', () => {
    const files = added(REST, 'prometheus', 'jaeger', 'nats')
    expect(files['prometheus/prometheus.yml']).toContain('worker:8002')
    expect(files['worker/main.py']).toContain('metrics.set_up(app)\ntracing.set_up()\n')
    expect(() => planOf(files, 'jaeger')).toThrow('The project already has Jaeger')
  })

  it('keeps apart two services that are built from one folder', () => {
    const app = 'from fastapi import FastAPI\napp = FastAPI()\n'
    const service = (name: string) => `  ${name}:\n    build: .\n    command: uvicorn ${name}:app\n`
    const start = { 'compose.yaml': `services:\n${service('a')}${service('b')}`, 'a.py': app, 'b.py': app }
    const files = added(start, 'prometheus', 'jaeger', 'postgres', { kind: 'redis', connect: ['b'] })
    for (const path of ['a.py', 'b.py']) expect(files[path]).toContain('metrics.set_up(app)\ntracing.set_up()\n')
    expect(files['items.py']).not.toContain('redis')
    expect(files['items2.py']).toContain('redis_producer.publish(item)')
  })

  it('needs no service to connect', () => {
    for (const kind of ['postgres', 'kafka', 'prometheus', 'jaeger'] as const)
      expect(planOf(REST, { kind, connect: [] }).edits).not.toHaveProperty(['api/main.py'])
  })

  it('writes a Compose file for a folder that ran without one', () => {
    const files = added({ 'main.py': 'from fastapi import FastAPI\napp = FastAPI()' }, 'postgres')
    expect(readLab(files).lab!.services.map(({ name }) => name)).toEqual(['app', 'db'])
    expect(files['main.py']).toContain('app = FastAPI()\napp.include_router(items.router)\n')
  })
})

describe("[PG9] the learner's code", () => {
  it('only gains lines, with its own line endings', () => {
    const { edits } = planOf(IMPORTED, 'kafka')
    const gained = (path: string) =>
      edits[path]!.split('\r\n').filter((line) => !IMPORTED[path]!.split('\r\n').includes(line))
    expect(gained('app/main.py')).toEqual([
      'from app import items2',
      'from app import kafka_producer',
      '    application.include_router(items2.router)',
      '    application.include_router(kafka_producer.router)',
    ])
    expect(edits['requirements.txt']).toBe('fastapi\r\nuvicorn\r\naiokafka==0.14.*\r\n')
    expect(edits['app/items2.py']).toContain('"/example/items"')
  })

  it('stays as it is where it is not understood, and a note has the lines to add', () => {
    expect(planOf(FLASK, 'redis').edits).not.toHaveProperty(['app.py'])
    expect(notesOf(added(FLASK, 'kafka'), { kind: 'redis', connect: ['web'] })).toContain(
      'import redis_producer\n\n# Wherever you need it:\nredis_producer.publish(',
    )
    const elsewhere = { ...REST, 'api/main.py': 'from site_a import app\n', 'api/site_a.py': REST['api/main.py']! }
    expect(notesOf(elsewhere, 'nats')).toContain('import nats_producer\n\napp.include_router(nats_producer.router)')
  })

  it('reaches Docker even if the Dockerfile copies files by name', () => {
    const dockerfile = REST['api/Dockerfile']!.replace('COPY . .', 'COPY main.py ./')
    const files = added({ ...REST, 'api/Dockerfile': dockerfile }, 'postgres')
    expect(files['api/Dockerfile']).toContain('COPY main.py ./\nCOPY database.py ./\n')
  })

  it('gets its packages in the Dockerfile, if that is where it lists them', () => {
    const dockerfile = 'FROM python:3.14\nRUN pip install \\\n  fastapi uvicorn\nCOPY . .\n'
    expect(added({ ...REST, 'api/Dockerfile': dockerfile }, 'redis')['api/Dockerfile']).toBe(
      dockerfile.replace('COPY', 'RUN pip install --no-cache-dir "redis==8.2.*"\nCOPY'),
    )
  })

  it('gets a note where Docker needs more than Add can write', () => {
    const pinned = { ...IMPORTED, 'requirements.txt': 'fastapi==0.95.0 --hash=sha256:00\n' }
    expect(notesOf(pinned, 'redis')).toMatch(/requires `fastapi==0.95.0`[^]*add them to requirements.txt:\nredis==/)
    expect(notesOf({ ...REST, 'api/uv.lock': '' }, 'redis')).toContain('Update api/uv.lock')
  })

  it('is not touched while the Compose file is broken, or a name is unfit', () => {
    expect(scaffold.offer({ ...REST, 'compose.yaml': 'services:\n  api:\n\tbuild: ./api\n' }, 'kafka')).toMatchObject({
      problem: expect.stringContaining('compose.yaml:3: '),
      place: { file: 'compose.yaml', line: 3 },
    })
    for (const name of ['', 'api', 'My DB', '../x', 'checks', 'no'])
      expect(scaffold.plan(REST, { kind: 'postgres', name, connect: [], consumer: null })).toMatchObject({
        field: 'name',
      })
  })
})

describe("[PG7] a README's links", () => {
  const htmlOf = (text: string) =>
    renderReadme(text)
      .map(({ html }) => html)
      .join('')

  it('send requests and show panels, and their text stays text', () => {
    expect(htmlOf('[a](<request:POST http://api:1/x {"a": "b&c"}>)')).toContain(
      'data-send="POST http://api:1/x {&quot;a&quot;: &quot;b&amp;c&quot;}"',
    )
    expect(htmlOf('[a](panel:logs)')).toContain('data-panel="logs"')
    expect(htmlOf('[a](panel:nothing) [b](<request:GET file:///x>)')).not.toMatch(/data-(panel|send)/)
  })

  it.each(['rest', 'pair', 'postgres', 'kafka', 'rabbitmq', 'dual-write', 'observed', 'function'] as const)(
    'lead to files and ports that the template %s has',
    (id) => {
      const files = templateOf(id)
      const html = htmlOf(files['README.md']!)
      const hosts = readLab(files).lab!.services.flatMap(({ name, ports }) => ports.map((port) => `${name}:${port}`))
      const targets = (pattern: RegExp) => [...html.matchAll(pattern)].map((found) => found[1])
      expect(Object.keys(files)).toEqual(expect.arrayContaining(targets(/data-file="([^"]*)"/g)))
      expect(hosts).toEqual(expect.arrayContaining(['api:8001', ...targets(/data-send="\w+ http:\/\/([^/]*)/g)]))
    },
  )
})
