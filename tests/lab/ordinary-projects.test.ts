import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { inferRunEffects } from '../../src/lab/dockerfile/run-effects.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { only, orders, problem, read } from './helpers.ts'

const WEB = '  web: {build: ./orders, command: python main.py'

function labOf(services: string, files: Record<string, string> = {}) {
  const { lab, problems } = read(`services:\n${services}\n`, files)
  expect(problems).toEqual([])
  return { services: lab!.services, first: lab!.services[0]!, notes: (lab!.notes ?? []).join('\n') }
}

describe('images', () => {
  it.each([
    ['image: "shop:latest"', 'image: shop'],
    ['profiles: [build], image: me/shop', 'image: me/shop'],
    ['hostname: first', 'image: project_base'],
  ])('a service runs what another builds: %s', (builder, user) => {
    const { first } = labOf(`  web: {${user}}\n  base: {build: ./orders, ${builder}}`, {
      'orders/Dockerfile': 'FROM python:3\nENV A=1\nCMD ["python", "main.py"]',
    })
    expect(first).toMatchObject({ context: 'orders', command: ['python', 'main.py'], environment: { A: '1' } })
  })

  it.each([
    ['public.ecr.aws/docker/library/redis:7', 'redis'],
    [`mirror.example.com:5000/hub/library/redis@sha256:${'0'.repeat(64)}`, 'redis'],
    ['quay.io/jaegertracing/all-in-one:1.60', 'jaeger'],
    ['quay.io/prometheus/prometheus', 'prometheus'],
    [
      'ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-contrib:0.120.0',
      'otel-collector',
    ],
    ['public.ecr.aws/bitnami/rabbitmq', 'rabbitmq'],
    ['mcr.microsoft.com/azure-storage/azurite', 'azurite'],
  ])('%s is %s', (image, broker) => expect(labOf(`  a: {image: "${image}"}`).first.broker).toBe(broker))

  it("somebody's own image is not taken for the server of the same name", () =>
    expect(only(read('services: {a: {image: ghcr.io/me/redis}}').problems).message).toContain('not an image'))

  it.each(['python:3.11-slim', 'ghcr.io/astral-sh/uv:python3.11-alpine'])('%s runs as an earlier Python', (image) =>
    expect(labOf(`  a: {image: "${image}", command: python -c pass}`).first.older).toEqual(['python3.11']),
  )

  it('DynamoDB Local listens on its own port', () => {
    expect(labOf('  a: {image: amazon/dynamodb-local}').first).toMatchObject({ aws: { port: 8000 }, ports: [8000] })
    expect(labOf('  a: {image: amazon/dynamodb-local, command: -jar DynamoDBLocal.jar -port 81}').first.aws).toEqual({
      port: 81,
    })
  })

  it('Redis Stack is Redis without its modules', () => {
    const { first, notes } = labOf('  a: {image: redis/redis-stack, environment: {REDIS_ARGS: --port 7000}}')
    expect(first).toMatchObject({ broker: 'redis', ports: [7000] })
    expect(notes).toContain('JSON.SET')
  })

  it("wurstmeister's Kafka advertises its host name", () => {
    const { first, notes } = labOf(
      '  a: {image: wurstmeister/kafka, environment: {KAFKA_ADVERTISED_HOST_NAME: a, KAFKA_CREATE_TOPICS: "t:1:1"}}',
    )
    expect(first.environment).toEqual({
      KAFKA_LISTENERS: 'PLAINTEXT://:9092',
      KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://a:9092',
    })
    expect(notes).toContain('KAFKA_CREATE_TOPICS has no effect')
  })

  it("a Dockerfile adds variables and files to a server's image", () => {
    const { first } = labOf('  db: {build: ./db}', {
      'db/Dockerfile': 'FROM postgres:17\nENV POSTGRES_PASSWORD=x\nCOPY *.sql /docker-entrypoint-initdb.d/',
      'db/init.sql': 'select 1',
    })
    expect(first).toMatchObject({
      broker: 'postgres',
      environment: { POSTGRES_PASSWORD: 'x' },
      volumes: [{ name: './db/init.sql', target: '/docker-entrypoint-initdb.d/init.sql' }],
    })
  })
})

describe('what Compose starts, a lab starts', () => {
  it('a service that waits for one that is left out', () => {
    const { first, notes } = labOf(
      `${WEB}, depends_on: {loki: {condition: service_healthy}}}\n  loki: {image: grafana/loki}`,
    )
    expect(first.dependsOn).toEqual([])
    expect(notes).toContain('compose.yaml:2: `web` starts without `loki`')
  })

  it('an unset variable is empty, with a note that says what to write', () => {
    const { first, notes } = labOf(
      '  web:\n    build: ./orders\n    command: sh -c "python main.py $PORT"\n    environment: {A: "pa$word", B: true}\n    env_file: a.env',
      { 'a.env': 'C=x${NONE}' },
    )
    expect(first.environment).toEqual({ A: 'pa', B: 'true', C: 'x' })
    expect(notes).toMatch(/compose.yaml:4: \$\{PORT\} is not set.*\$\$NAME/)
    expect(notes).toMatch(/compose.yaml:5: .*\$\$word/)
    expect(notes).toContain('a.env:1: ${NONE} is not set')
  })

  it('an unset variable explains the problem that it causes', () =>
    expect(problem('ports: ["${PORT}:${PORT}"]').message).toContain('${PORT} is not set'))

  it('PWD is the folder of the Compose file', () =>
    expect(orders('volumes: ["${PWD}/orders:/code"]').volumes?.[0]?.name).toBe('./orders'))

  it.each([
    ['read_only: true', '`read_only` has no effect'],
    ['ports: ["6831:6831/udp"]', 'UDP ports are left out'],
    ['volumes: ["/tmp:/tmp"]', 'nothing is mounted at /tmp'],
    ['sysctls: {a: 1}, networks: {default: {ipv4_address: 10.0.0.2}}', '`ipv4_address` and `sysctls` have no effect'],
  ])('%s', (lines, note) => expect(labOf(`${WEB}, ${lines}}`).notes).toContain(note))

  it("a broker's data folder needs no note, but its settings file does", () => {
    const { notes } = labOf(
      '  a: {image: rabbitmq, volumes: ["./mq:/var/lib/rabbitmq", "./mq.conf:/etc/rabbitmq/rabbitmq.conf"]}',
    )
    expect(notes).toMatch(/^compose.yaml:2: .\/mq.conf has no effect[^\n]*$/)
  })

  it('the alias of a link is a name of the other service', () =>
    expect(labOf(`  redis: {image: redis}\n${WEB}, links: ["redis:cache"]}`).first.aliases).toEqual([
      { name: 'cache', networks: ['default'] },
    ]))

  it('a range publishes each of its ports', async () =>
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 7000 }),
        fc.integer({ min: 1, max: 60_000 }),
        fc.nat(99),
        (host, container, more) => {
          expect(orders(`ports: ["${host}-${host + more}:${container}-${container + more}"]`).published).toEqual(
            Array.from({ length: more + 1 }, (_, i) => ({ host: host + i, container: container + i })),
          )
        },
      ),
      { seed: 1, numRuns: 20 },
    ))

  it('a Compose file beside the folders that it builds', () => {
    const files = {
      'deploy/compose.yaml': 'services:\n  web:\n    build: ../web\n    command: python a.py',
      'web/a.py': '',
    }
    expect(readLab(files).lab?.services).toMatchObject([{ name: 'web', context: 'web' }])
  })
})

describe('RUN lines', () => {
  it.each([
    ['if [ "true" != "true" ]; then pip install a; else pip install b; fi', []],
    [`bash -c "if [ a == 'b' ] ; then poetry install ; fi && python seed.py"`, ['python seed.py']],
    ['python -c "import a; a.b()" 2>&1 || true', ['python -c "import a; a.b()" 2>&1']],
    ['curl -s x | sh && make', ['make']],
  ])('only whole commands are named: %s', (line, unknown) =>
    expect(inferRunEffects(line, '/').unknown).toEqual(unknown),
  )

  it('finds the commands between any separators', async () => {
    const command = fc.constantFrom('make', 'make "a && b"', "make 'a; b'", 'make | tee x', 'make 2>&1')
    await fc.assert(
      fc.property(fc.array(command), fc.constantFrom(' && ', '||', '; ', '\n'), (commands, separator) => {
        expect(inferRunEffects(commands.join(separator), '/').unknown).toEqual(commands)
      }),
      { seed: 1 },
    )
  })
})

it("starts a server whose command calls the image's own entry point", () => {
  const compose =
    'services:\n  redis:\n    image: redis\n    command: bash -c "docker-entrypoint.sh --requirepass secret"\n'
  expect(readLab({ 'compose.yaml': compose }).lab!.services[0]!.command).toEqual(['--requirepass', 'secret'])
})
