import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { asOrigin, asSpeed } from '../../src/cli/input/option-parsers.ts'
import { accepts, freePort } from '../runtime/host/labs.ts'
import { PAIR } from '../runtime/labs.ts'
import { faultline, folder, start, until, type Started } from './faultline.ts'

const app = (word: string): string => `import time

from fastapi import FastAPI

app = FastAPI()


@app.get('/')
async def root():
    return {'word': '${word}', 'time': time.time()}
`
const compose = (port: number): string => `services:
  web:
    build: ./web
    command: uvicorn main:app --host 0.0.0.0 --port 8000
    ports: ["${port}:8000"]
`

const open: { remove(): void; started: Started }[] = []
afterEach(async () => {
  for (const { started, remove } of open.splice(0)) {
    started.child.kill('SIGKILL')
    await started.ended
    remove()
  }
})

function hosted(
  files: Record<string, string>,
  ...options: string[]
): { dir: string; started: Started; says(text: string): Promise<void> } {
  const { dir, remove } = folder(files)
  const started = start(dir, 'host', '.', '--control', '0', ...options)
  open.push({ remove, started })
  return { dir, started, says: (text) => until(started, () => started.stdout().includes(text)) }
}

const ask = async (port: number): Promise<string> =>
  (await (await fetch(`http://localhost:${port}/`, { headers: { connection: 'close' } })).json()).word as string

// Programs start and restart, which is slow on a busy machine.
describe('faultline host', { timeout: 120_000 }, () => {
  it('[H2] [H6] [U8] serves real ports; an edited file starts its service again; Ctrl-C ends it well, and its record replays', async () => {
    const port = await freePort()
    const { dir, started, says } = hosted(
      { 'compose.yaml': compose(port), 'web/main.py': app('first') },
      '--record',
      'session.json',
      '--log',
      'log.jsonl',
    )
    await says(`web is ready at http://localhost:${port}`)
    expect(started.stdout()).toMatch(
      /for a page +http:\/\/localhost:4173\/\?host=ws:\/\/localhost:\d+\/\?token=[0-9a-f]{32}#\/host\n/,
    )
    expect(await ask(port)).toBe('first')
    writeFileSync(path.join(dir, 'web/main.py'), app('second'))
    await says('web/main.py changed: restarting web')
    await until(started, () => started.stdout().split('is ready at').length === 3)
    expect(await ask(port)).toBe('second')
    writeFileSync(path.join(dir, 'web/main.py'), `${app('third')}\n@app.g`)
    await says('web keeps running its last working version: web/main.py:12: invalid syntax')
    expect(await ask(port)).toBe('second')
    started.child.kill('SIGINT')
    const { code, stdout, stderr } = await started.ended
    expect([code, stderr]).toEqual([0, ''])
    const hash = /log ([0-9a-f]{64})\n$/.exec(stdout)
    expect(hash).not.toBeNull()
    await expect(ask(port)).rejects.toThrow()
    writeFileSync(path.join(dir, 'web/main.py'), app('first'))
    const again = await faultline(dir, 'run', '.', '--schedule', 'session.json', '--log', 'again.jsonl')
    expect(again.code).toBe(0)
    const events = (name: string): string[] => readFileSync(path.join(dir, name), 'utf8').trim().split('\n')
    expect(again.stdout).toContain(`log ${hash![1]}`)
    expect(events('again.jsonl')).toEqual(events('log.jsonl'))
  })

  it("[H2] begins at today's date, so that what is signed on one side of a port holds on the other; --epoch names another", async () => {
    const [port, fixed, redis] = [await freePort(), await freePort(), await freePort()]
    const timeAt = async (at: number): Promise<number> =>
      (await (await fetch(`http://localhost:${at}/`)).json()).time as number
    const now = hosted({
      'compose.yaml': `${compose(port)}  cache:\n    image: redis:8\n    ports: ["${redis}:6379"]\n`,
      'web/main.py': app('x'),
    })
    await now.says(`web is ready at http://localhost:${port}`)
    // The start took a while, and the lab's clock catches up.
    await vi.waitFor(async () => expect(Math.abs((await timeAt(port)) - Date.now() / 1000)).toBeLessThan(0.5), {
      timeout: 60_000,
      interval: 100,
    })
    expect(now.started.stdout()).toMatch(new RegExp(`cache +localhost:${redis}\\n`))
    const then = hosted({ 'compose.yaml': compose(fixed), 'web/main.py': app('x') }, '--epoch', '2031-05-06')
    await then.says(`web is ready at http://localhost:${fixed}`)
    expect(new Date((await timeAt(fixed)) * 1000).toISOString().slice(0, 10)).toBe('2031-05-06')
  })

  it('Ctrl-C while it still starts ends it well: nothing has run yet', async () => {
    const port = await freePort()
    const { started } = hosted({ 'compose.yaml': compose(port), 'web/main.py': app('first') })
    await accepts(port)
    started.child.kill('SIGINT')
    const { code, stderr } = await started.ended
    expect([code, stderr]).toEqual([0, ''])
  })

  it('[H6] what the command itself writes into the folder is no change of the project', async () => {
    const port = await freePort()
    const { dir, started, says } = hosted(
      { 'compose.yaml': compose(port).replace('./web', '.'), 'main.py': app('first') },
      '--log',
      'log.jsonl',
    )
    await says('web is ready at')
    expect(await ask(port)).toBe('first')
    writeFileSync(path.join(dir, 'main.py'), app('second'))
    await says('changed: restarting web')
    expect(/^.* changed: /m.exec(started.stdout())?.[0]).toBe('main.py changed: ')
  })

  it('[H3] a port that is in use: exit code 2, and the words say how to go on', async () => {
    const port = await freePort()
    const other = net.createServer().listen(port, '127.0.0.1')
    await once(other, 'listening')
    const { started } = hosted({ 'compose.yaml': compose(port), 'web/main.py': app('x') })
    const { code, stderr } = await started.ended
    expect(code).toBe(2)
    expect(stderr).toContain(
      `Port ${port} on this computer is in use by another program, but web publishes it (compose.yaml:5: ports: ["${port}:8000"])`,
    )
    expect(stderr).toContain('--any-port')
    const easy = hosted({ 'compose.yaml': compose(port), 'web/main.py': app('x') }, '--any-port')
    await easy.says(`(port ${port} is in use)`)
    other.close()
  })

  it('[H6] another compose.yaml is another lab; a broken one is told, and the old one goes on', async () => {
    const [port, next] = [await freePort(), await freePort()]
    const { dir, started, says } = hosted({ 'compose.yaml': compose(port), 'web/main.py': app('x') })
    await says(`web is ready at http://localhost:${port}`)
    writeFileSync(path.join(dir, 'compose.yaml'), compose(port).replace('command', 'comand'))
    await says('`comand` is not supported here')
    expect(await ask(port)).toBe('x')
    writeFileSync(path.join(dir, 'compose.yaml'), compose(next))
    await says(`web is ready at http://localhost:${next}`)
    expect(await ask(next)).toBe('x')
    await expect(ask(port)).rejects.toThrow()
    started.child.kill('SIGTERM')
    expect((await started.ended).code).toBe(0)
    await expect(ask(next)).rejects.toThrow()
  })

  it('[L1] as fast as possible, the same seed, files and commands have the hash that run gives', async () => {
    const port = await freePort()
    const { dir, remove } = folder({
      ...PAIR,
      'compose.yaml': PAIR['compose.yaml']!.replace('8001:8001', `${port}:8001`),
    })
    const same = [
      '--seed',
      '9',
      '--for',
      '20s',
      '--request',
      'GET http://orders:8001/orders/1 @2s',
      '--fault',
      '{"type": "latency", "latency": 300, "to": "payments", "at": "3s"}',
      '--request',
      'GET http://orders:8001/orders/2 @5s',
    ]
    const run = JSON.parse((await faultline(dir, 'run', '.', '--json', ...same)).stdout) as { hash: string }
    const { code, stdout } = await faultline(dir, 'host', '.', '--speed', 'max', '--control', '0', ...same)
    remove()
    expect(code).toBe(0)
    expect(stdout).toContain(`20 virtual s`)
    expect(stdout).toContain(`log ${run.hash}`)
  })

  it('[H2] goes on until it is ended: no day of virtual time ends it', async () => {
    const { started, says } = hosted(
      {
        'compose.yaml': 'services:\n  job:\n    build: .\n    command: python -u main.py\n',
        'main.py':
          "import time\n\nfor day in range(30):\n    time.sleep(24 * 3600)\nprint('a month later')\ntime.sleep(24 * 3600)\n",
      },
      '--speed',
      'max',
    )
    await says('a month later')
    started.child.kill('SIGINT')
    expect((await started.ended).code).toBe(0)
  })

  it.each(['course.example', 'file:///x', 'foo', 'localhost:5173'])(
    '--origin %s is a mistake of the command line',
    (origin) => {
      expect(() => asOrigin(origin)).toThrow('write https://course.example')
    },
  )

  it("[H5] --origin takes a page's whole address for where it comes from", () => {
    expect(asOrigin('https://Course.example/lab/#/host', ['http://a.example:8080'])).toEqual([
      'http://a.example:8080',
      'https://course.example',
    ])
  })

  it.each(['0', '-1', 'fast', '1001'])('--speed %s is a mistake of the command line', (speed) => {
    expect(() => asSpeed(speed)).toThrow('write 1 (real time), 10, 0.5, or max')
  })
})
