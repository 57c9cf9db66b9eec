import { describe, expect, it } from 'vitest'
import { deployment, service } from '../lab/kubernetes/project.ts'
import { faultline, folder } from './faultline.ts'

const DOCKERFILE = 'FROM python:3.14-slim\nWORKDIR /app\nCOPY . .\nCMD ["python", "-m", "http.server", "8000"]\n'

async function inProject(files: Record<string, string>, ...args: string[]) {
  const project = folder({ Dockerfile: DOCKERFILE, ...files })
  return faultline(project.dir, ...args).finally(project.remove)
}

describe('--cluster', () => {
  it('[KU1] is suggested for a project with manifests, and refused for one without', async () => {
    const suggested = await inProject({ 'k8s/a.yaml': deployment() }, 'run', '.', '--for', '1ms')
    expect([suggested.code, suggested.stderr]).toEqual([0, expect.stringContaining('k8s/a.yaml is not applied')])
    expect(suggested.stderr).toContain('add --cluster, or an empty file faultline.cluster')
    const refused = await inProject({}, 'run', '.', '--cluster')
    expect([refused.code, refused.stderr]).toEqual([2, expect.stringContaining('has no manifest')])
  })

  it('[KU1] is needed to replay a schedule with kubectl commands', async () => {
    const commands = [{ t: 0, step: 0, command: { type: 'kubectl', id: 'kubectl-1', args: ['get', 'pods'] } }]
    const schedule = JSON.stringify({ format: 'faultline-schedule/1', seed: 1, until: 1e6, commands })
    const files = { 'k8s/a.yaml': deployment('shop', 'me/shop:1'), 'seed-1.json': schedule }
    const refused = await inProject(files, 'run', '.', '--schedule', 'seed-1.json')
    expect([refused.code, refused.stderr]).toEqual([2, expect.stringContaining('has no cluster. Add --cluster')])
    expect((await inProject(files, 'run', '.', '--schedule', 'seed-1.json', '--cluster')).code).toBe(0)
  })

  it('[KU1] is part of the command that swarm gives for replaying what it wrote', async () => {
    const files = { 'k8s/a.yaml': `${deployment('shop', 'me/shop:1')}---\n${service('shop')}` }
    const scenario = ['--request', 'GET http://shop/', '--kubectl', 'get deployment nothing @1s']
    const { stdout } = await inProject(files, 'swarm', '.', '--cluster', '--seeds', '1', ...scenario, '--out', 'found')
    expect(stdout).toMatch(/wrote found.+seed-1\.json\n {2}replay one: faultline run \. --cluster --schedule '?found/)
  })

  it('[KU1] lets doctor say how a lab differs from Kubernetes', async () => {
    const { stdout } = await inProject({ 'k8s/a.yaml': deployment() }, 'doctor', '.', '--cluster', '--no-start')
    expect(stdout).toContain('Will differ from Kubernetes')
  })

  it('[KU1] lets doctor name the pods that do not start, and the Services that lead nowhere', async () => {
    const waits = `      initContainers: [{name: wait, image: busybox, command: [sh, -c, 'until nslookup good; do sleep 1; done']}]\n`
    const manifests = [
      deployment('good', 'me/shop:1') + waits,
      service('good'),
      deployment('lacking', 'me/shop:1', 'envFrom: [{secretRef: {name: keys}}]'),
      deployment('deaf', 'me/shop:1'),
      service('deaf').replace('8000', '8001'),
      service('lonely'),
      deployment('probed', 'me/shop:1', 'readinessProbe: {httpGet: {path: /, port: 8080}}'),
    ]
    const { stdout } = await inProject({ 'k8s/a.yaml': manifests.join('---\n') }, 'doctor', '.', '--cluster', '--json')
    const { findings, working } = JSON.parse(stdout) as { findings: { message: string }[]; working: string[] }
    expect(working).toEqual(['good'])
    expect(findings.map(({ message }) => message)).toEqual([
      expect.stringContaining('is built from Dockerfile'),
      expect.stringContaining('`lonely` selects no running pod'),
      expect.stringContaining('secret "keys" not found'),
      expect.stringContaining('`deaf` listens on port 8000, but its Service forwards to port 8001.'),
      expect.stringMatching(/^`probed` is not ready, and listens on port 8000: Readiness probe failed: .*:8080/),
    ])
    const line =
      manifests
        .join('---\n')
        .split('\n')
        .findIndex((text) => text.includes('8001')) + 1
    expect(findings.at(-2)).toMatchObject({ file: 'k8s/a.yaml', line, wayOut: expect.stringContaining('`targetPort`') })
  })
})
