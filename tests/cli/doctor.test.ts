import { describe, expect, it } from 'vitest'
import type { Finding } from '../../src/contract/doctor.ts'
import { faultline, folder } from './faultline.ts'

const APP = 'from fastapi import FastAPI\napp = FastAPI()\n'
const served = (module: string, port: number): string =>
  `    build: .\n    command: uvicorn ${module}:app --host 0.0.0.0 --port ${port}\n    expose: [${port}]\n`

async function doctor(files: Record<string, string>, ...options: string[]) {
  const project = folder(files)
  try {
    return await faultline(project.dir, 'doctor', '.', ...options)
  } finally {
    project.remove()
  }
}

describe('faultline doctor', () => {
  it('takes a clean exit for a blocker only if the service publishes a port', async () => {
    const ending = '    build: .\n    command: python ends.py\n'
    const compose = `services:\n  job:\n${ending}  web:\n${ending}    ports: ['8000:8000']\n`
    const { stdout } = await doctor({ 'compose.yaml': compose, 'ends.py': "print('done')\n" }, '--json')
    expect(JSON.parse(stdout)).toMatchObject({
      working: ['job'],
      findings: [{ kind: 'blocker', message: expect.stringContaining('`web` ended with code 0') }],
    })
  })

  it('names the port that a failing health check should use, before the service that waits for it', async () => {
    const waits = '    depends_on: {payments: {condition: service_healthy}}\n'
    const probe = '    healthcheck: {test: "curl -f http://localhost:9000/", interval: 1s, retries: 2}\n'
    const compose = `services:\n  orders:\n${served('app', 8000)}${waits}  payments:\n${served('app', 8001)}${probe}`
    const { stdout } = await doctor({ 'compose.yaml': compose, 'app.py': APP }, '--json')
    expect((JSON.parse(stdout) as { findings: Finding[] }).findings).toMatchObject([
      { message: expect.stringContaining('`payments` is unhealthy'), wayOut: expect.stringContaining('port 8001') },
      { message: '`orders` never started.' },
    ])
  })

  it('lists the blockers of the Compose file and of a trial run together', async () => {
    const { code, stdout } = await doctor(
      {
        'compose.yaml': `services:
  db:
    image: mysql:8
  good:
${served('good', 8001)}  crashing:
${served('crashing', 8002)}  failing:
${served('failing', 8003)}  waiting:
${served('waiting', 8004)}    depends_on: [db]
`,
        'good.py': APP,
        'crashing.py': `${APP}import subprocess\ngetattr(subprocess, 'run')(['ls'])\n`,
        'failing.py': `${APP}@app.get('/')\ndef index():\n    raise KeyError('price')\n`,
        'waiting.py': `import socket, time
while True:
    try:
        socket.create_connection(('db', 3306))
    except OSError:
        print('waiting for db')
        time.sleep(5)
`,
      },
      '--json',
    )
    const { findings, working } = JSON.parse(stdout) as { findings: Finding[]; working: string[] }
    expect([code, working]).toEqual([1, ['good']])
    expect(findings).toMatchObject([
      { kind: 'blocker', file: 'compose.yaml', line: 3 },
      {
        kind: 'blocker',
        file: 'crashing.py',
        line: 4,
        message: expect.stringContaining('`crashing` ended with code 1'),
      },
      { kind: 'blocker', message: expect.stringMatching(/`failing` responds to `GET \/` with 500.*price/) },
      {
        kind: 'blocker',
        message: '`waiting` does not listen on port 8004: waiting for db.',
        wayOut: expect.stringContaining('without `db`'),
      },
    ])
  })

  it('succeeds for a project that only differs, and says that nothing was started', async () => {
    const { code, stdout } = await doctor(
      { 'compose.yaml': `services:\n  web:\n${served('main', 8000)}    cpus: 2\n`, 'main.py': APP },
      '--no-start',
    )
    expect(code).toBe(0)
    expect(stdout).toMatch(
      /^Will differ from Docker\n\n {2}compose\.yaml: `cpus` has no effect[^]*No service was started/,
    )
    expect(stdout).toContain('0 blockers, 1 difference')
  })
})
