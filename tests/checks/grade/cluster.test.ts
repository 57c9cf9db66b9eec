import { expect, it } from 'vitest'
import { failingServiceLog } from '../../../src/authoring/service-log.ts'
import { deployment, manifest, service } from '../../servers/kubernetes/harness.ts'
import { grade } from './harness.ts'

const APP = `
from pathlib import Path
from fastapi import FastAPI
app = FastAPI()

@app.get('/')
async def version():
    return [VERSION, Path('/settings/colour').read_text()]

@app.get('/hoard')
async def hoard():
    return len(bytearray(200_000_000))
`
const DOCKERFILE = `FROM python:3.14-slim
WORKDIR /app
COPY . .
CMD ["uvicorn", "main:app", "--host", "0.0.0.0", "--port", "8000"]
`

const project = (container: object, replicas: number, first = APP.replace('VERSION', '1')) => ({
  'k8s/orders.yaml': manifest(
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { colour: 'red' } },
    deployment(
      {
        readinessProbe: { httpGet: { path: '/', port: 8000 } },
        volumeMounts: [{ name: 'settings', mountPath: '/settings' }],
        ...container,
      },
      { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
      replicas,
    ),
    service(),
  ),
  'orders/Dockerfile': DOCKERFILE,
  'orders/main.py': first,
  'orders-v2/Dockerfile': DOCKERFILE,
  'orders-v2/main.py': APP.replace('VERSION', '2'),
})

const ROLLOUT = `
def test_rollout(lab):
    deployed = lab.deploy('kubectl set image deployment/orders orders=orders:v2', load='http://orders/')
    assert deployed.settled, deployed.problem
    deployed.assert_no_failures()
    assert [deployed.responses[0].json(), deployed.responses[-1].json()] == [[1, 'red'], [2, 'red']]
`

it('[KU10] tells a rollout that drops requests from one that does not', async () => {
  const careless = (await grade(project({}, 2), { 'checks/test_a.py': ROLLOUT })).of('test_rollout')
  expect(careless.message).toMatch(/^\d+ of \d+ requests \(GET http:\/\/orders\/\) failed during kubectl set image/)
  const lifecycle = { preStop: { exec: { command: ['sh', '-c', 'echo bye && sleep 3'] } } }
  expect((await grade(project({ lifecycle }, 2), { 'checks/test_a.py': ROLLOUT })).of('test_rollout').message).toBe('')
})

it('[KU10] runs kubectl, and acts on pods by the name of their Deployment', async () => {
  const checks = `
def test_crash(lab):
    lab.crash('orders')
    lab.wait_ready('orders', within=20)
    assert lab.get('http://orders/').ok
    assert lab.logs('orders').count('Application startup complete') == 2

def test_memory(lab):
    assert not lab.get('http://orders/hoard').ok
    assert 'OOMKilled' in lab.kubectl('get pods').stdout

def test_stuck(lab):
    deployed = lab.deploy('set image deployment/orders orders=nothing', load='http://orders/', every=1, within=20)
    assert 'ImagePullBackOff' in deployed.problem and not deployed.failed

def test_mistyped(lab):
    assert lab.kubectl('get deployment nothing', check=False).code == 1
    lab.kubectl('get deployment nothing')

def test_misdirected(lab):
    lab.deploy('rollout restart deployment/orders', load='http://orders/nothing', every=1).assert_no_failures()
`
  const graded = await grade(project({ resources: { limits: { memory: '64Mi' } } }, 1), { 'checks/test_a.py': checks })
  expect(graded.results.map(({ message }) => message)).toEqual([
    '',
    '',
    '',
    'kubectl get deployment nothing failed: Error from server (NotFound): deployments.apps "nothing" not found',
    expect.stringMatching(/^None of the \d+ requests .* succeeded: .*The address may be wrong/),
  ])
})

it('[KU10] fails every check with the traceback of a pod that keeps crashing', async () => {
  const graded = await grade(project({}, 1, '1 / 0\n'), { 'checks/test_a.py': ROLLOUT })
  expect(graded.of('test_rollout').message).toMatch(/^orders did not start: pod orders-\S+ is /)
  expect(JSON.stringify(graded)).toContain('ZeroDivisionError')
})

it.each([
  [0, true],
  [1, false],
])('blames a failed attempt only if its Job never completes: backoffLimit %i', async (backoffLimit, isBlamed) => {
  const containers = [{ name: 'migrate', image: 'orders:v2', command: ['python', 'migrate.py'] }]
  const spec = { backoffLimit, template: { spec: { restartPolicy: 'Never', containers } } }
  const job = manifest({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec })
  const lock = `LOCKED = [False, True]\n@app.get('/locked')\nasync def locked():\n    return LOCKED.pop()\n`
  const files = {
    ...project({}, 1, APP.replace('VERSION', '1') + lock),
    'k8s/jobs/migrate.yaml': job,
    'orders-v2/migrate.py': `import httpx2\nif httpx2.get('http://orders/locked').json():\n    raise RuntimeError('lock timeout')\n`,
  }
  const check = `def test_it(lab):\n    lab.kubectl('apply -f k8s/jobs/migrate.yaml')\n    lab.sleep(30)\n    assert False, 'wrong'\n`
  const graded = await grade(files, { 'checks/test_a.py': check })
  const result = graded.of('test_it')
  expect(result.message).toBe('wrong')
  const shown = failingServiceLog(result, [...graded.logs.values()].flat())
  expect(shown.includes('RuntimeError: lock timeout')).toBe(isBlamed)
})

it('[G39] finds the cause in the image that a pod runs, not in the one that was first applied', async () => {
  const files = { ...project({}, 1), 'orders-v2/main.py': APP.replace('VERSION', '2').replace('200_000_000', '1 // 0') }
  const check = `def test_it(lab):
    lab.kubectl('set image deployment/orders *=orders:v2')
    lab.sleep(60)
    assert lab.get('http://orders/hoard').status == 200
`
  const graded = await grade(files, { 'checks/test_a.py': check }, { explain: { starter: {} } })
  expect(graded.of('test_it').cause?.findings[0]?.code).toContainEqual({
    file: 'orders-v2/main.py',
    line: 12,
    text: '    return len(bytearray(1 // 0))',
  })
})
