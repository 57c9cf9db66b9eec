import { spawn } from 'node:child_process'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { expect, it } from 'vitest'
import { findPython } from '../../../src/node/bootstrap/python.mjs'
import { readKit } from '../../../src/node/python-sources.ts'
import { folder } from '../../cli/faultline.ts'

/**
 * Tests the faults of an exported project (python/native/faults.py) with a simulated control address. It records the
 * faults, and accepts only whole numbers, like toxiproxy. `npm run native` does the same with the real one.
 */
const ARMED = `
import json, sys
from faultline.faults import Network
from faultline.wire import OnlySimulated

link = {'name': 'orders-payments-8002', 'from': 'orders', 'to': 'payments'}
network = Network([link], sys.argv[1], sys.argv[1], {'payments': {'service': 'payments'}})
said = []
for spec, scope in json.loads(sys.argv[2]):
    try:
        fault = network.arm(spec, scope)
        armed = network._call(sys.argv[1], 'GET', '/armed')
        network.clear(fault)
        said.append([armed, network._call(sys.argv[1], 'GET', '/armed')])
    except OnlySimulated as why:
        said.append(str(why))
network.arm({'type': 'latency', 'latency': 5}, {})
network.clear_all()
print(json.dumps([said, network._call(sys.argv[1], 'GET', '/armed')]))
`

interface Toxic {
  type: string
  toxicity: number
  attributes: Record<string, number>
}

async function armed(
  faults: [object, object][],
): Promise<{ said: (string | [Record<string, Toxic>, object])[]; left: object }> {
  const kept: Record<string, unknown> = {}
  const server = http.createServer((request, response) => {
    let body = ''
    request
      .on('data', (chunk) => {
        body += String(chunk)
      })
      .on('end', () => {
        const { name, id = name, enabled, ...rest } = (body === '' ? {} : JSON.parse(body)) as Record<string, unknown>
        const attributes = (rest['attributes'] ?? {}) as Record<string, number>
        if (/\d\.\d/.test(/"attributes": (\{.*?\})/.exec(body)?.[1] ?? '')) {
          response.writeHead(400).end(`cannot unmarshal ${JSON.stringify(attributes)}`)
          return
        }
        if (request.method === 'DELETE') delete kept[request.url!.split('/').at(-1)!]
        else if (enabled === true) delete kept['down']
        else if (request.method === 'POST') kept[String(enabled === false ? 'down' : id)] = rest
        response.end(JSON.stringify(kept))
      })
  })
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve)
  })
  // pytest is replaced by a stub, because injecting faults needs only the standard library and the message of a skip.
  const project = folder({
    ...Object.fromEntries(Object.entries((await readKit()).plugin).map(([name, text]) => [`faultline/${name}`, text])),
    'pytest.py': 'class fail:\n    Exception = Exception\n',
  })
  try {
    const [python = '', ...args] = findPython()
    const child = spawn(
      python,
      [...args, '-c', ARMED, `http://127.0.0.1:${(server.address() as AddressInfo).port}`, JSON.stringify(faults)],
      { cwd: project.dir, env: { PATH: process.env['PATH'], PYTHONPATH: path.resolve(project.dir) } },
    )
    let [out, err] = ['', '']
    child.stdout.on('data', (chunk) => {
      out += String(chunk)
    })
    child.stderr.on('data', (chunk) => {
      err += String(chunk)
    })
    await new Promise((resolve) => {
      child.once('close', resolve)
    })
    expect(err).toBe('')
    const [said, left] = JSON.parse(out) as [(string | [Record<string, Toxic>, object])[], object]
    return { said, left }
  } finally {
    server.close()
    project.remove()
  }
}

it('each kind of fault is armed and cleared, alone and with all others', async () => {
  const { said, left } = await armed([
    [{ type: 'latency', latency: 60.0, jitter: 5 }, {}],
    [{ type: 'bandwidth', rate: 10 }, {}],
    [{ type: 'slicer', average_size: 10, delay: 5 }, {}],
    [{ type: 'limit_data', bytes: 100 }, {}],
    [{ type: 'slow_close', delay: 10 }, {}],
    [{ type: 'reset_peer' }, {}],
    [{ type: 'timeout', timeout: 0 }, {}],
    [{ type: 'down' }, {}],
    [{ type: 'partition' }, {}],
    [{ type: 'slow_broker', delay: 10 }, {}],
    [{ type: 'http_abort', httpStatus: 503 }, {}],
    [{ type: 'http_delay', fixedDelay: 10 }, {}],
  ])
  // A toxic or a rule has a type, and most faults need one for each direction. `down` disables the proxy instead.
  const typesIn = (state: object): string[] => Object.entries(state).map(([name, { type }]) => type ?? name)
  expect(said.map(([whileArmed]) => typesIn(whileArmed as object))).toEqual([
    ['latency', 'latency'],
    ['bandwidth', 'bandwidth'],
    ['slicer', 'slicer'],
    ['limit_data', 'limit_data'],
    ['slow_close', 'slow_close'],
    ['reset_peer', 'reset_peer'],
    ['timeout', 'timeout'],
    ['down'],
    ['timeout', 'timeout'],
    ['latency'],
    ['http_abort'],
    ['http_delay'],
  ])
  for (const [, onceCleared] of said) expect(onceCleared).toEqual({})
  expect(left).toEqual({})
})

it('what toxiproxy cannot do as asked is skipped with its reason, not done otherwise', async () => {
  const { said } = await armed([
    [{ type: 'latency', latency: 0.5 }, {}],
    [{ type: 'latency', latency: 60, jitter: 9, distribution: 'pareto' }, {}],
    [{ type: 'latency', latency: 60, correlation: 20 }, {}],
    [{ type: 'latency', latency: 60 }, { toxicity: 0.5 }],
    [{ type: 'down' }, { toxicity: 0.5 }],
    [{ type: 'loss', percent: 5 }, {}],
  ])
  expect(said).toEqual(
    [
      'whole numbers only',
      'uniform',
      'correlation',
      'both directions',
      'for a share',
      'neither toxiproxy nor the tap',
    ].map((words) => expect.stringContaining(words) as string),
  )
})

it('a share of the connections stays that share: toxiproxy throws its dice for each direction', async () => {
  const { said } = await armed([
    [{ type: 'reset_peer' }, { toxicity: 0.75 }],
    [{ type: 'latency', latency: 9, direction: 'downstream' }, { toxicity: 0.5 }],
    [{ type: 'http_abort', httpStatus: 500, percentage: 50 }, { toxicity: 0.5 }],
  ])
  const [resets, slow, aborted] = said.map((one) => Object.values(one[0]!)) as unknown as [
    Toxic[],
    Toxic[],
    { percentage: number }[],
  ]
  expect(resets.map(({ toxicity }) => toxicity)).toEqual([0.5, 0.5])
  expect(slow.map(({ toxicity }) => toxicity)).toEqual([0.5])
  expect(aborted[0]!.percentage).toBe(25)
})
