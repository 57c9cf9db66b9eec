import { describe, expect, it } from 'vitest'
import { readLab } from '../../../src/lab/read-lab.ts'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { arrivalAt, buildVuSchedule } from '../../../src/servers/observability/k6/schedule.ts'
import type { World } from '../../../src/kernel/index.ts'
import { events, makeWorld, printed, str, text, type Script } from '../../kernel/fake-process.ts'
import { http } from '../../kernel/scripts.ts'

interface Shop {
  open: { fd: number; at: number; status: number; rest: string }[]
  [key: string]: unknown
}

/** Answers after the milliseconds in the path, with the status behind them: /100/201. The rest is a `Location`. */
const shop: Script<Shop> = {
  memory: () => ({ open: [] }),
  step({ now, inputs, memory, out, wakeAt }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8001 })
      else if (input.kind === 'eof') out({ kind: 'close', fd: input.fd })
      else if (input.kind === 'data') {
        const [, ms, status, rest = ''] = /^\w+ \/(\d+)\/(\d+)(\S*)/.exec(str(input.bytes)) ?? []
        if (ms !== undefined)
          memory.open.push({ fd: input.fd, at: now + Number(ms) * MS, status: Number(status), rest })
      }
    }
    for (const { fd, status, rest } of memory.open.filter(({ at }) => at <= now))
      out({ kind: 'send', fd, bytes: text(http(status, 'paid', rest && `location: ${rest}\r\n`)) })
    memory.open = memory.open.filter(({ at }) => at > now)
    for (const { at } of memory.open) wakeAt(at)
  },
}

const filesWith = (load: string, command = 'run /scripts/load.yaml'): Record<string, string> => ({
  'compose.yaml': `services:
  orders: {build: ., command: uvicorn main:app --host 0.0.0.0 --port 8001}
  load: {image: grafana/k6, command: ${command}, volumes: ["./load.yaml:/scripts/load.yaml"], depends_on: [orders]}
`,
  'main.py': '',
  'load.yaml': load,
})

async function loaded(load: string, seconds = 120, seed = 1): Promise<World> {
  const files = filesWith(load)
  const { lab, problems } = readLab(files)
  expect(problems).toEqual([])
  const world = makeWorld({ scripts: { orders: shop }, lab: lab!, files, seed })
  await world.boot()
  await world.runUntil(seconds * SECOND)
  return world
}
const exit = (world: World) => events(world, 'process.exit').find(({ process }) => process === 'load')
const summary = (world: World): string => printed(world, 'load').at(-1)!
const sent = (world: World): number[] => events(world, 'http.request').map(({ sent }) => sent)

describe('[M7] k6', () => {
  it('begins iterations at a rate, whatever the service does, and drops those for which nobody is free', async () => {
    const world = await loaded(`
scenarios:
  buyers: {executor: constant-arrival-rate, rate: 10, duration: 3s, preAllocatedVUs: 1, maxVUs: 2}
requests: ["http://orders:8001/450/200"]`)
    // Two users need nearly half a second each, so only four of ten a second find one.
    expect(summary(world)).toMatch(/http_reqs\.+: 12 /)
    expect(summary(world)).toMatch(/dropped_iterations\.+: 18 /)
    expect(exit(world)).toMatchObject({ code: 0, cause: 'exit' })
  })

  it('ends with 99 if a threshold is crossed, and says which', async () => {
    const world = await loaded(`
vus: 2
iterations: 20
requests:
  - {url: "http://orders:8001/20/200", name: fast, checks: ["status == 200", "duration < 10ms", "body includes paid"]}
  - {method: post, url: "http://orders:8001/100/503", json: {item: "cup-\${__ITER}"}}
thresholds:
  http_req_failed: ["rate<0.01"]
  http_req_duration: ["p(95)<200", "max>=100"]
  "http_req_duration{name:fast}": ["avg<50"]
  checks: rate>0.9`)
    expect(exit(world)).toMatchObject({ code: 99 })
    expect(events(world, 'stderr').at(-1)?.text).toBe(
      'level=error msg="thresholds on metrics \'http_req_failed, checks\' have been crossed"\n',
    )
    const told = summary(world)
    expect(told).toContain("\u2717 'rate<0.01' rate=50.00%")
    expect(told).toMatch(/\u2713 'p\(95\)<200' p\(95\)=10\d(\.\d+)?ms/)
    expect(told).toMatch(/\u2713 'avg<50' avg=2\d(\.\d+)?ms/)
    expect(told).toContain('\u2717 duration < 10ms\n      \u21b3  0% \u2014 \u2713 0 / \u2717 20')
    expect(told).toMatch(/checks\.+: 66\.67% 40 out of 60/)
    expect(
      new Set(
        events(world, 'http.request')
          .filter(({ method }) => method === 'POST')
          .map(({ body }) => body.text),
      ).size,
    ).toBeGreaterThan(5)
  })

  it('gives the same log for the same seed, and other think times for another', async () => {
    const load = 'vus: 3\nduration: 10s\nrequests: [{url: "http://orders:8001/5/200", sleep: [100ms, 2s]}]'
    const [one, same, other] = [await loaded(load), await loaded(load), await loaded(load, 120, 2)]
    expect(same.log.events).toEqual(one.log.events)
    expect(sent(other)).not.toEqual(sent(one))
  })

  it('lets virtual users come and go, and interrupts those that take too long', async () => {
    const world = await loaded(`
scenarios:
  wave: {executor: ramping-vus, startVUs: 0, stages: [{target: 4, duration: 4s}, {target: 0, duration: 4s}], requests: ["http://orders:8001/900/200"]}
  late: {executor: per-vu-iterations, vus: 2, iterations: 3, startTime: 20s, requests: ["http://orders:8001/10/200"]}
  stuck: {executor: constant-vus, vus: 1, duration: 1s, gracefulStop: 2s, requests: ["http://orders:8001/9000/200"]}`)
    const at = (from: number, to: number) => sent(world).filter((t) => t >= from * SECOND && t < to * SECOND).length
    expect(at(3, 5)).toBeGreaterThan(at(1, 3))
    expect(at(9, 20)).toBe(0)
    expect(at(20, 30)).toBe(6)
    expect(summary(world)).toContain('1 interrupted iterations')
  })

  it('follows redirects, counts each, and checks the last response', async () => {
    const world = await loaded(`
requests: [{url: "http://orders:8001/1/307/1/302/1/500", json: {}, checks: ["status == 500"]}]
thresholds: {http_req_failed: ["rate<0.01"]}`)
    expect(events(world, 'http.request').map(({ method, body }) => `${method} ${body.text}`)).toEqual([
      'POST {}',
      'POST {}',
      'GET ',
    ])
    expect(summary(world)).toMatch(/http_req_failed\.+: 33\.33% 1 out of 3/)
    expect(summary(world)).toContain('\u2713 status == 500')
    expect(exit(world)).toMatchObject({ code: 99 })
  })

  it.each([
    ['', '', 11],
    ['maxRedirects: 2', '', 3],
    ['maxRedirects: 2', ', redirects: 0', 1],
  ])('stops following redirects with %j and %j after %i requests', async (top, own, count) => {
    const world = await loaded(`${top}\nrequests: [{url: "http://orders:8001${'/1/302'.repeat(20)}"${own}}]`)
    expect(sent(world)).toHaveLength(count)
  })

  it('has a note where virtual users loop without a pause', () => {
    const notes = (more: string) =>
      readLab(filesWith(`vus: 10\nduration: 30s\nrequests: [{url: "http://a/"${more}}]`)).lab?.notes ?? []
    expect(notes('')).toEqual([expect.stringMatching(/^load.yaml:3: the scenario default has no `sleep`/)])
    expect(notes(', sleep: 1s')).toEqual([])
  })

  it('ends although nobody can be reached', async () => {
    const world = await loaded('vus: 2\nduration: 1s\nrequests: ["http://nobody:8001/"]')
    expect(exit(world)).toMatchObject({ code: 0 })
    expect(summary(world)).toMatch(/http_req_failed\.+: 100\.00%/)
  })

  it.each([
    ['vus: 1\nrequests: []', 'run /scripts/load.js', "a lab's k6 runs no scripts, and /scripts/load.js is one"],
    ['vus: 1', 'run /scripts/load.yaml', 'the scenario default has no requests'],
    ['vus: 1', 'run --vus 3 /scripts/load.yaml', "a lab's k6 does not support the option --vus"],
    ['vus: 1', 'run /load.yaml', '/load.yaml is not in the container'],
    [
      'scenarios: {a: {executor: constant-vu, duration: 1s}}\nrequests: ["http://a/"]',
      'run /scripts/load.yaml',
      'there is no executor "constant-vu"',
    ],
    [
      'scenarios: {a: {executor: constant-arrival-rate, duration: 1s, preAllocatedVUs: 1}}\nrequests: ["http://a/"]',
      'run /scripts/load.yaml',
      'the scenario a has no `rate`',
    ],
    [
      'vus: 1\nrequests: ["https://orders/"]',
      'run /scripts/load.yaml',
      '"https://orders/" is not the address of a service',
    ],
    ['vus: 1\nrequests: [{url: "http://a/", checks: ["ok"]}]', 'run /scripts/load.yaml', '"ok" is not a check'],
    [
      'vus: 1\nrequests: ["http://a/"]\nthresholds: {http_req_failed: ["p(95)<1"]}',
      'run /scripts/load.yaml',
      '"p(95)<1" is not a threshold for http_req_failed',
    ],
    [
      'vus: 1\nrequests: ["http://a/"]\nthresholds: {http_reqs_duration: ["p(95)<1"]}',
      'run /scripts/load.yaml',
      'a lab\'s k6 has no metric "http_reqs_duration"',
    ],
  ])('refuses %j with %s', (load, command, message) => {
    const [first] = readLab(filesWith(load, command)).problems
    expect(first).toMatchObject({ message, line: expect.any(Number), help: expect.stringMatching(/\w/) })
  })
})

describe('[M7] the schedule of a load test', () => {
  const countUp = (executor: Parameters<typeof arrivalAt>[0]): number[] => {
    const times: number[] = []
    for (let at = arrivalAt(executor, 0); at !== null; at = arrivalAt(executor, times.length)) times.push(at / MS)
    return times
  }

  it('spreads iterations evenly, and as a ramp grows', () => {
    const constant = {
      kind: 'arrivals',
      start: 0.02,
      stages: [{ target: 0.02, duration: 30_000 }],
      atOnce: true,
      vus: 1,
      maxVUs: 1,
    } as const
    const times = countUp({ ...constant, stages: [...constant.stages] })
    expect(times).toHaveLength(600)
    expect([times[0], times[1], times.at(-1)]).toEqual([0, 50, 29_950])
    const ramp = countUp({
      kind: 'arrivals',
      start: 0,
      stages: [
        { target: 0.01, duration: 10_000 },
        { target: 0.01, duration: 1000 },
        { target: 0, duration: 10_000 },
      ],
      atOnce: false,
      vus: 1,
      maxVUs: 1,
    })
    expect(ramp).toHaveLength(110)
    expect(ramp.filter((t) => t <= 5000)).toHaveLength(12)
    expect(ramp).toEqual(ramp.toSorted((a, b) => a - b))
  })

  it('adds and takes away users one by one, or at once', () => {
    expect(
      buildVuSchedule({
        kind: 'vus',
        start: 1,
        stages: [
          { target: 3, duration: 1000 },
          { target: 0, duration: 0 },
        ],
        gracefulRampDown: 0,
      }),
    ).toEqual([
      { at: 0, users: 1 },
      { at: 500 * MS, users: 2 },
      { at: SECOND, users: 3 },
      { at: SECOND, users: 0 },
    ])
  })
})
