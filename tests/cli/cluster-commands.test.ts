import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { freePort } from '../runtime/host/labs.ts'
import { faultline, folder, start, until } from './faultline.ts'

const LAB = path.join(import.meta.dirname, '../checks/explore/labs/rolling-update')
const FILES = ['k8s/orders.yaml', 'orders/Dockerfile', 'orders/main.py', 'swarm.yaml', 'checks/test_rollout.py']
const PRE_STOP = / +lifecycle: .*\n/

/** A copy of the lab, with a change in its manifest. */
function project(from: string | RegExp = '', to = '', more: Record<string, string> = {}): string {
  const files = Object.fromEntries(FILES.map((name) => [name, readFileSync(path.join(LAB, name), 'utf8')]))
  const made = folder({ ...files, 'k8s/orders.yaml': files['k8s/orders.yaml']!.replace(from, to), ...more })
  onTestFinished(made.remove)
  return made.dir
}

describe('a cluster on the command line', { timeout: 300_000 }, () => {
  it('[KU9] run gives kubectl commands at their times, and tells of pods and rollouts', async () => {
    const commands = [
      'rollout restart deployment/orders',
      'kubectl rollout status deployment/orders @16s',
      'wait --for=delete deploy/orders @29s',
    ]
    const { code, stdout } = await faultline(
      project(),
      'run',
      '.',
      '--for',
      '30s',
      '--request',
      'GET http://localhost:8080/',
      ...commands.flatMap((one) => ['--kubectl', one]),
    )
    expect(stdout).toMatch(/15\.000 kubectl +deployment.apps\/orders restarted/)
    expect(stdout).toContain('request-1: 200 "first"')
    expect(stdout).toContain('pod: Terminating')
    // uvicorn raises SIGTERM again after its shutdown, which process 1 ignores.
    expect(stdout).toMatch(/ended with code 0\n[^]*pod: Completed/)
    expect(stdout).not.toMatch(/code 143|pod: Error/)
    expect(stdout).toContain('deployment "orders" successfully rolled out')
    expect(stdout).toContain('kubectl wait --for=delete deploy/orders: still waiting when the run ended')
    expect(code).toBe(0)
  })

  it('[KU10] test passes a rollout that waits before it stops', async () => {
    expect(await faultline(project(), 'test', '.')).toMatchObject({ code: 0 })
  })

  it('[E2] swarm finds nothing in a good rollout, although pods crash', async () => {
    const { stdout } = await faultline(project(), 'swarm', '.', '--seeds', '1..12', '--json')
    expect(JSON.parse(stdout).list).toEqual([])
  })

  it('[E2] swarm finds the requests that a rollout drops, and run replays them', async () => {
    const dir = project(PRE_STOP)
    const { stdout } = await faultline(dir, 'swarm', '.', '--seeds', '1', '--json')
    const { list, findings } = JSON.parse(stdout)
    expect(findings).toContainEqual(
      expect.objectContaining({ rule: 'unanswered', story: 'This happens without any fault.' }),
    )
    writeFileSync(path.join(dir, 'found.json'), JSON.stringify(list[0].schedule))
    expect((await faultline(dir, 'run', '.', '--schedule', 'found.json')).stdout).toMatch(/request-\d+: .*refused/)
  })

  it('[E2] swarm reports a command that fails, and a rollout that never ends', async () => {
    const { stdout, code } = await faultline(
      project(),
      'swarm',
      '.',
      '--seeds',
      '1',
      '--json',
      '--kubectl',
      'scale deploy/none --replicas=1',
      '--kubectl',
      'set image deploy/orders orders=none',
    )
    const { findings } = JSON.parse(stdout)
    expect(findings.map(({ rule }: { rule: string }) => rule)).toEqual(expect.arrayContaining(['kubectl', 'down']))
    expect(code).toBe(1)
  })

  it('[E2] explore crashes pods during a rollout, and leaves their restart to the kubelet', async () => {
    const scenario = 'requests:\n  - GET http://shop:8080/ @1s\nkubectl:\n  - rollout restart deployment/orders\n'
    const { stdout } = await faultline(
      project('', '', { 'explore.yaml': scenario }),
      'explore',
      '.',
      '--most',
      '8',
      '--jobs',
      '1',
      '--json',
    )
    const { branches, list } = JSON.parse(stdout)
    expect(branches).toBeGreaterThan(1)
    expect(list).toEqual([])
  })

  it('[E2] explore finds a request that a rollout drops, and run replays it', async () => {
    const requests = Array.from({ length: 16 }, (_, i) => `  - GET http://shop:8080/ @${1000 + 250 * i}ms\n`).join('')
    const dir = project(PRE_STOP, '', { 'explore.yaml': `requests:\n${requests}` })
    const options = '--within 5s --first --out found'.split(' ')
    const { stdout, code } = await faultline(
      dir,
      'explore',
      '.',
      ...options,
      '--kubectl',
      'rollout restart deploy/orders',
    )
    expect(stdout).toMatch(/got no response: .*refused.*\n +without any crash or reordering/)
    expect(code).toBe(1)
    const [, command] = /replay one: faultline (.+)/.exec(stdout)!
    const replay = await faultline(dir, ...command!.split(' '))
    expect(replay.stdout).toMatch(/request-\d+: .*refused/)
  })

  it('[E2] explore finds what a crashed pod forgets', async () => {
    const counter =
      'from fastapi import FastAPI\napp = FastAPI()\nseen = []\n@app.get("/")\nasync def count(): return len(seen)\n@app.post("/")\nasync def add(): seen.append(1)\n'
    const scenario =
      'requests:\n  - POST http://shop:8080/\ninvariants:\n  - {name: kept, request: GET http://shop:8080/, json: 1}\n'
    const dir = project('replicas: 2', 'replicas: 1', { 'orders/main.py': counter, 'explore.yaml': scenario })
    const { stdout } = await faultline(dir, 'explore', '.', '--first', '--bisect')
    expect(stdout).toMatch(/kept: .* returned 0, not 1\n.* crash orders-.*; its kubelet restarts it/)
    expect(stdout).toContain('Point of no return')
  })

  it('[KU9] chaos runs kubectl as an action and as a probe', async () => {
    const call = (module: string, command: string) => ({
      type: 'python',
      module: `faultline.${module}`,
      func: 'kubectl',
      arguments: { command },
    })
    const probes = [
      { type: 'probe', name: 'responds', tolerance: 200, provider: { type: 'http', url: 'http://shop:8080/' } },
      {
        type: 'probe',
        name: 'two',
        tolerance: '2',
        provider: call('probes', 'get deploy orders -o jsonpath={.spec.replicas}'),
      },
    ]
    const method = [{ type: 'action', name: 'scale', provider: call('actions', 'scale deploy/orders --replicas=3') }]
    const experiment = JSON.stringify({ title: 'Scale', 'steady-state-hypothesis': { title: 'Two', probes }, method })
    const { stdout } = await faultline(
      project('', '', { 'scale.json': experiment }),
      'chaos',
      'scale.json',
      '.',
      '--json',
    )
    expect(JSON.parse(stdout)).toMatchObject({
      deviated: true,
      run: [{ output: 'deployment.apps/orders scaled' }],
      steady_states: { before: { steady_state_met: true } },
    })
  })

  it('[KU7] [KU9] host opens the ports of Services, takes kubectl with edited files, and its record replays', async () => {
    const port = await freePort()
    const dir = project('port: 8080', `port: ${port}`)
    const host = start(
      dir,
      'host',
      '.',
      '--control',
      '0',
      '--speed',
      '5',
      '--record',
      'session.json',
      '--log',
      'log.jsonl',
    )
    onTestFinished(() => void host.child.kill('SIGKILL'))
    const says = (text: string): Promise<void> => until(host, () => host.stdout().includes(text))
    const ask = async (): Promise<unknown> =>
      (await fetch(`http://localhost:${port}/`, { headers: { connection: 'close' } })).json()
    await says('sends new connections to')
    await says(`http://localhost:${port}`)
    await says('faultline kubectl')
    expect(await ask()).toBe('first')
    const control = /faultline kubectl --control (\d+) \. get pods/.exec(host.stdout())![1]!
    const kubectl = (line: string) => faultline(dir, 'kubectl', '--control', control, '.', ...line.split(' '))

    const code = path.join(dir, 'orders/main.py')
    const original = readFileSync(code, 'utf8')
    writeFileSync(code, original.replace('first', 'second'))
    await says('orders/main.py changed: update the cluster with')
    expect(await ask()).toBe('first')
    expect(await kubectl('delete pods -l app=orders')).toMatchObject({ code: 0 })
    expect(await kubectl('rollout status deploy/orders --timeout=60s')).toMatchObject({ code: 0 })
    expect(await ask()).toBe('second')
    expect(await kubectl('get pod none')).toMatchObject({ code: 1, stderr: expect.stringContaining('(NotFound)') })
    await kubectl('delete service shop')
    await expect(ask()).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } })

    host.child.kill('SIGINT')
    const hash = /log (\w{64})/.exec((await host.ended).stdout)![1]
    expect(await kubectl('get pods')).toMatchObject({ code: 2, stderr: expect.stringContaining('npx faultline host') })
    writeFileSync(code, original)
    const replay = await faultline(dir, 'run', '.', '--schedule', 'session.json', '--log', 'log.jsonl', '--json')
    expect(JSON.parse(replay.stdout).hash).toBe(hash)
  })
})
