import { describe, expect, it } from 'vitest'
import { COMMANDS } from '../../../src/servers/kubernetes/kubectl/dispatch.ts'
import { KUBECTL_VERBS } from '../../../src/contract/kubectl.ts'
import { readCondition } from '../../../src/course/lesson/step-conditions.ts'
import { listLabAddresses } from '../../../src/page/lab/stores/addresses.ts'
import { ClusterFiles } from '../../../src/page/lab/stores/cluster/unapplied.ts'
import { withPods } from '../../../src/page/lab/stores/cluster/with-pods.ts'
import { createProblemReader, serviceFailures } from '../../../src/page/lab/stores/problems.ts'
import { explainMissingPort, suggestUrls } from '../../../src/page/panels/preview/address.ts'
import { fold, metConditions, timeline, topology } from '../../../src/views/reducers/index.ts'
import { deployment, manifest, service, TestCluster, variables } from '../../servers/kubernetes/harness.ts'

const started = (container: object = {}) => new TestCluster([deployment(container, {}, 2), service()]).run(5)
const logOf = ({ world }: TestCluster) => world.log.events

describe('[KU11] the page, with the log of a real cluster', () => {
  it('knows the commands that kubectl has', () => {
    const real = new Set(['help', ...COMMANDS.map(({ name }) => name.split(' ')[0])])
    expect(new Set(KUBECTL_VERBS)).toEqual(real)
  })

  it('counts a manifest as applied only after an apply of it has succeeded', async () => {
    const cluster = await started()
    const reader = new ClusterFiles(cluster.request, logOf(cluster))
    const after = (line: string, replicas: number) => {
      const edit = { 'k8s/app.yaml': manifest(deployment({}, {}, replicas), service()) }
      cluster.kubectl(line, edit)
      return reader.unapplied({ ...cluster.request.files, ...edit }).manifests
    }
    expect(after('get pods', 3)).toEqual(['k8s/app.yaml'])
    expect(after('apply -f k8s/ --dry-run=client', 3)).toEqual(['k8s/app.yaml'])
    expect(after('apply -f k8s/', -1)).toEqual(['k8s/app.yaml'])
    expect(after('apply -f k8s/', 3)).toEqual([])
  })

  it('counts code as old until a newer pod has it', async () => {
    const cluster = await started()
    const reader = new ClusterFiles(cluster.request, logOf(cluster))
    const edit = { 'orders/main.py': '# new' }
    const outdated = () => reader.unapplied({ ...cluster.request.files, ...edit }).deployments
    cluster.kubectl('get pods', edit)
    expect(outdated()).toEqual(['orders'])
    cluster.kubectl('rollout restart deployment/orders')
    await cluster.run(20)
    expect(outdated()).toEqual([])
  })

  it('does not count checks as code of an image that is built from the top folder', async () => {
    const top = { Dockerfile: 'FROM python:3.14-slim\nCOPY . .\nCMD ["python", "main.py"]\n', 'main.py': '' }
    const cluster = await new TestCluster([deployment({ image: 'shop:1' })], 1, {
      ...top,
      'faultline.cluster': '',
    }).run(5)
    const reader = new ClusterFiles(cluster.request, logOf(cluster))
    const files = { ...cluster.request.files, 'checks/test_rollout.py': '' }
    expect(reader.unapplied(files).deployments).toEqual([])
    expect(reader.unapplied({ ...files, 'main.py': '# new' }).deployments).toEqual(['orders'])
  })

  it.each([
    [{}, 'http://shop:80/'],
    [{ clusterIP: 'None' }, 'http://shop:8000/'],
  ])('suggests the address of a Service with %j, and not that of its Deployment', async (spec, url) => {
    const shop = { ...service(spec), metadata: { name: 'shop' } }
    const cluster = await new TestCluster([deployment({ ports: [{ containerPort: 8000 }] }), shop]).run(5)
    expect(suggestUrls(listLabAddresses(cluster.request.lab))).toEqual([`${url}docs`, url])
  })

  it('lets the preview open a Service on port 80, whichever port its pods have', async () => {
    const { lab } = (await started({ ports: [{ containerPort: 8000 }] })).request
    expect(explainMissingPort('http://orders/', listLabAddresses(lab))).toBe('')
  })

  it('shows a rollout as one span, and its pods as one end of a link, at any moment', async () => {
    const cluster = await started()
    await cluster.fetch('http://orders/')
    const count = logOf(cluster).length
    cluster.kubectl('rollout restart deployment/orders')
    await cluster.run(20)
    await cluster.fetch('http://orders/')
    const events = logOf(cluster)
    const map = fold(topology, events, { every: 10, states: [] })
    const podsAt = (at: number) => [...map.at(at).cluster.pods.values()].map((pod) => `${pod.revision} ${pod.phase}`)
    expect(podsAt(events.length)).toEqual(['2 ready', '2 ready'])
    expect([...map.at(events.length).links.values()]).toMatchObject([{ from: 'client', to: 'orders', requests: 2 }])
    expect(podsAt(count)).toEqual(['1 ready', '1 ready'])
    const { rollouts, lives } = fold(timeline, events).at(events.length)
    expect(rollouts).toMatchObject([{ deployment: 'orders', revision: 2, state: 'complete' }])
    expect([...lives.values()].flat().filter(({ up }) => !up)).toEqual([])
  })

  it('raises an alarm for pods that fail, until they are gone', async () => {
    const cluster = await started({ env: variables({ EXIT_AFTER: 1, CODE: 3 }) })
    const { files, lab } = cluster.request
    const failing = () =>
      serviceFailures(createProblemReader().read(logOf(cluster)), files, withPods(lab, logOf(cluster)))
    expect(new Set(failing().map(({ process }) => process))).toEqual(new Set(['A pod of orders']))
    cluster.kubectl('set env deployment/orders EXIT_AFTER-')
    await cluster.run(30)
    expect(failing()).toEqual([])
  })

  it('ticks an exercise on a command, a rollout and a status', async () => {
    const targets = { faults: [], requests: [], services: [], files: [], checks: [] }
    const lines = ['deployment orders is rolled out', 'kubectl rollout undo succeeds', 'pod orders is ErrImagePull']
    const reducer = metConditions(lines.map((line) => readCondition(line, targets)))
    const cluster = await started()
    const met = () => [...reducer.apply(reducer.create(), logOf(cluster)).met]
    cluster.kubectl('rollout undo deployment/orders')
    expect(met()).toEqual([])
    cluster.kubectl('set image deployment/orders orders=missing:v1')
    await cluster.run(10)
    expect(met()).toEqual([2])
    cluster.kubectl('rollout undo deployment/orders')
    await cluster.run(10)
    expect(met().toSorted((a, b) => a - b)).toEqual([0, 1, 2])
  })
})
