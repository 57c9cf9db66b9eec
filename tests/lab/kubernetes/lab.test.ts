import { describe, expect, it } from 'vitest'
import { readKit } from '../../../src/node/python-sources.ts'
import { selectTextFiles, type Files } from '../../../src/contract/files.ts'
import { definesLab, findLabFile, servicesAndImages } from '../../../src/contract/lab.ts'
import { gradedFiles, gradedLab } from '../../../src/contract/learner-files.ts'
import { exportProject } from '../../../src/lab/export/project.ts'
import { withoutExport } from '../../../src/lab/export/strip-export.ts'
import { containerService } from '../../../src/lab/kubernetes/images.ts'
import { addPackages, type ProvidedPackages } from '../../../src/lab/packages/provided-packages.ts'
import { chooseCluster, readLab } from '../../../src/lab/read-lab.ts'
import { only } from '../helpers.ts'
import { deployment, DOCKERFILE, PROJECT, read, service } from './project.ts'

const COMPOSE = `services:
  orders: {build: ./orders}
  payments: {build: ./payments, command: "uvicorn main:app --port 8002", depends_on: [orders]}
`
const BESIDE = {
  ...PROJECT,
  'compose.yaml': COMPOSE,
  'payments/main.py': '',
  'faultline.cluster': 'k8s\ncompose.yaml\n',
}

function labOf(files: Files) {
  const { lab, problems } = readLab(files)
  expect(problems).toEqual([])
  return lab!
}

describe('a project as a cluster', () => {
  it('[KU1] starts with the manifests directly in k8s/, and has a service for each workload', () => {
    const files = { ...PROJECT, 'k8s/later/v2.yaml': deployment('orders', 'orders:v2'), 'settings.json': '{}' }
    expect(labOf(files)).toMatchObject({
      cluster: { manifests: ['k8s/orders.yaml'] },
      services: [{ name: 'orders', workload: 'Deployment', replicas: 0, command: ['uvicorn', 'main:app'] }],
    })
    expect([findLabFile(files), definesLab('k8s/orders.yaml', files)]).toEqual(['k8s/orders.yaml', true])
  })

  it('[KU1] changes nothing for a project that runs in another way, until the cluster is chosen', () => {
    const { 'k8s/orders.yaml': manifest, 'faultline.cluster': _choice, ...before } = BESIDE
    const files = { ...before, 'k8s/orders.yaml': manifest }
    expect(labOf(files)).toEqual(labOf(before))
    expect(labOf(chooseCluster(files)).services).toMatchObject([{ workload: 'Deployment' }])
  })

  it('[KU1] runs the Compose services that it does not replace, if faultline.cluster names their file', () => {
    expect(labOf(BESIDE).services).toMatchObject([{ name: 'payments', dependsOn: [] }, { workload: 'Deployment' }])
  })

  it('[KU1] finds manifests elsewhere, and takes one environment', () => {
    const { 'k8s/orders.yaml': manifest, ...code } = PROJECT
    const files = { ...code, 'deploy/dev/a.yaml': manifest, 'deploy/prod/a.yaml': deployment('orders', 'orders:v2') }
    expect(labOf(files).cluster!.manifests).toEqual(['deploy/dev/a.yaml'])
  })

  it('[KU1] takes the top together with k8s/, and leaves what lies below a running folder for later', () => {
    const { 'k8s/orders.yaml': manifest, ...code } = PROJECT
    const first = (files: Files) => labOf({ ...code, ...files }).cluster!.manifests
    expect(first({ 'k8s.yaml': manifest, 'k8s/b.yaml': deployment('redis', 'redis:8') })).toEqual([
      'k8s.yaml',
      'k8s/b.yaml',
    ])
    expect(first({ 'kube/a.yaml': manifest, 'kube/next/a.yaml': deployment('orders', 'orders:v2') })).toEqual([
      'kube/a.yaml',
    ])
  })

  it('[KU1] follows a kustomization that lists files, and refuses what it cannot do in one', () => {
    const files = { ...PROJECT, 'k8s/unused.yaml': service(), 'k8s/kustomization.yaml': 'resources: [orders.yaml]\n' }
    expect(labOf(files).cluster!.manifests).toEqual(['k8s/orders.yaml'])
    const patched = { ...files, 'k8s/kustomization.yaml': 'resources: [orders.yaml]\nreplacements: [{path: a.yaml}]\n' }
    expect(only(readLab(patched).problems)).toMatchObject({
      line: 2,
      help: expect.stringContaining('kubectl kustomize k8s'),
    })
  })

  it.each([
    ['kind: Deployment', 'kind: deployment', 2, 'no matches for kind "deployment"'],
    ['kind: Deployment', 'kind: Deploymnet', 2, 'no matches for kind "Deploymnet"'],
    ['kind: Deployment', 'Kind: Deployment', 1, 'kind not set'],
    ['apiVersion', 'apiversion', 1, 'apiVersion not set'],
    ['kind: ', 'kind:\u00a0', 2, 'no-break space'],
    ['name: orders', 'name:\u00a0orders', 4, 'no-break space'],
    ['spec:', 'spec:\u00a0', 5, 'no-break space'],
    ['  selector', '\u00a0 selector', 6, 'no-break space'],
  ])("[KU1] names the line of a slip in a project's only manifest: %s as %s", (right, wrong, line, message) => {
    for (const file of ['k8s/orders.yaml', 'orders.yaml']) {
      const { problems } = readLab({ 'orders/Dockerfile': DOCKERFILE, [file]: deployment().replace(right, wrong) })
      expect(problems[0]).toMatchObject({ file, line, message: expect.stringContaining(message) })
    }
  })

  it('[KU1] leaves no-break spaces in a text alone', () => {
    const text =
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: Prix:\u00a05\n  b: |\n    Prix:\u00a05\n'
    expect(readLab({ ...PROJECT, 'k8s/text.yaml': text }).problems).toEqual([])
  })

  it("[KU1] says that a command will not find the service account's files", () => {
    const command = 'command: [cat, /var/run/secrets/kubernetes.io/serviceaccount/namespace]'
    expect(labOf({ ...PROJECT, 'k8s/orders.yaml': deployment('orders', 'orders:v1', command) }).notes).toEqual([
      expect.stringContaining('k8s/orders.yaml:14: a pod of a lab has no /var/run/secrets'),
    ])
  })

  it('[KU1] refuses two different objects of one name', () => {
    const { problems } = readLab({ ...PROJECT, 'k8s/z.yaml': deployment('orders', 'orders:v2') })
    expect(only(problems)).toMatchObject({ file: 'k8s/z.yaml', line: 4 })
  })
})

describe('images', () => {
  const files = {
    ...PROJECT,
    'orders-v2/Dockerfile': DOCKERFILE.replace('COPY . .', 'COPY main.py .'),
    'orders-v2/main.py': '',
  }
  const started = (container: object, images = labOf(files).cluster!.images) =>
    containerService(files, images, 'orders', { name: 'main', image: 'orders:v1', ...container }, {})

  it("[KU2] come from the folder of their name and tag, with that folder's packages", () => {
    const six = { packages: { six: new Uint8Array() }, own: [], older: [], notes: [] } as unknown as ProvidedPackages
    const provided = servicesAndImages(labOf(files)).map(({ context }) => (context === 'orders-v2' ? six : null))
    const lab = addPackages(labOf(files), provided)
    const of = (image: string) => started({ image }, lab.cluster!.images)
    expect(of('ghcr.io/shop/orders:v2')).toMatchObject({ service: { context: 'orders-v2', packages: ['six'] } })
    expect(of('orders:v3')).toMatchObject({ service: { context: 'orders' } })
    expect(of('orders:v3')).not.toHaveProperty('service.packages')
    expect(of('redis:8')).toMatchObject({ service: { broker: 'redis' } })
    expect(of('ordres:v1')).toEqual({ error: expect.stringContaining('Did you mean `orders`?') })
  })

  it('[KU2] have only what their Dockerfile copies, even with `args`', () => {
    expect(started({ image: 'orders:v2', args: ['python', 'main.py'] })).toMatchObject({
      service: { command: ['python', 'main.py'], copies: [{ from: 'orders-v2/main.py' }] },
    })
  })

  it('[KU2] are a problem at the start if they are unknown', () => {
    const { problems } = readLab({ ...PROJECT, 'k8s/orders.yaml': deployment('orders', 'ordres:v1') })
    expect(only(problems)).toMatchObject({ file: 'k8s/orders.yaml', line: 13, help: 'Did you mean `orders`?' })
  })

  it.each(['Dockerfile', 'docker/Dockerfile'])("[KU2] are built from a project's only %s, with a note", (path) => {
    const lab = labOf(
      chooseCluster({ [path]: DOCKERFILE, 'main.py': '', 'k8s/a.yaml': deployment('api', 'me/shop:1') }),
    )
    expect(lab.services).toMatchObject([{ context: '', command: ['uvicorn', 'main:app'] }])
    expect(lab.notes).toEqual([expect.stringContaining(`me/shop:1 is built from ${path}`)])
  })

  it('[KU2] are built from the Dockerfile at the top, unless their name looks like a misspelt folder', () => {
    const reading = (image: string) =>
      readLab(chooseCluster({ ...PROJECT, Dockerfile: DOCKERFILE, 'k8s/orders.yaml': deployment('api', image) }))
    expect(reading('shop:1').lab!.services).toMatchObject([{ context: '' }])
    expect(only(reading('ordres:1').problems).help).toBe('Did you mean `orders`?')
  })

  it('[KU2] are built where skaffold.yaml says', () => {
    const skaffold = 'apiVersion: skaffold/v2\nkind: Config\nbuild: {artifacts: [{image: me/one, context: orders}]}\n'
    const lab = labOf({ ...PROJECT, 'skaffold.yaml': skaffold, 'k8s/orders.yaml': deployment('api', 'me/one') })
    expect(lab.services).toMatchObject([{ context: 'orders' }])
    expect(lab.notes).toBeUndefined()
  })

  it('[KU2] of a proxy are left out, with a note', () => {
    const lab = labOf({ ...PROJECT, 'k8s/web.yaml': deployment('web', 'nginx:1') })
    expect([lab.services.length, lab.notes]).toEqual([1, [expect.stringContaining('`web` is left out')]])
  })
})

describe('a graded cluster', () => {
  const start = { ...PROJECT, 'k8s/payments.yaml': deployment('payments'), 'payments/Dockerfile': DOCKERFILE }
  const lesson = { start, solution: { 'k8s/orders.yaml': '', 'orders/Dockerfile': '' } }

  it("[KU1] has the learner's manifest and Dockerfile, and the lesson's version of the rest", () => {
    const own = {
      ...start,
      'k8s/orders.yaml': deployment('orders', 'orders:v1', 'resources: {limits: {memory: 1Ki}}'),
      'orders/Dockerfile': DOCKERFILE.replace('main:app', 'mine:app'),
      'payments-v1/Dockerfile': DOCKERFILE,
    }
    const { files, putBack } = gradedFiles(lesson, own)
    expect(putBack).toEqual(['payments-v1/Dockerfile'])
    expect(gradedLab(lesson, labOf(files), labOf(own)).services).toMatchObject([
      { memory: 1024, command: ['uvicorn', 'mine:app'] },
      { context: 'payments' },
    ])
  })
})

describe('an exported cluster', () => {
  it('[KU1] says how to build and apply it, and brings the services beside it along', async () => {
    const files = { ...BESIDE, 'k8s/service.yaml': service() }
    const given = { title: 'Shop', files, lab: labOf(files), checks: {}, faults: [], hasWorld: false }
    const project = selectTextFiles(exportProject(given, await readKit()))
    expect(project['README.md']).toContain(
      [
        'docker build --tag orders:v1 orders',
        'docker build --tag payments:local payments',
        'kind load docker-image orders:v1 payments:local',
        'kubectl apply -f faultline/additions.yaml -f k8s',
      ].join('\n'),
    )
    expect(project['payments/Dockerfile']).toContain('FROM python')
    expect(read(project['faultline/additions.yaml']!)).toMatchObject({ problems: [], objects: [{}, {}] })
    expect(withoutExport(project).files).toEqual(files)
  })

  it('[KU1] also builds later versions, and the front end that a lab leaves out', async () => {
    const files = {
      ...PROJECT,
      'k8s/web.yaml': deployment('web'),
      'web/Dockerfile': 'FROM nginx:1\n',
      'orders-v2/Dockerfile': DOCKERFILE,
    }
    const given = { title: 'Shop', files, lab: labOf(files), checks: {}, faults: [], hasWorld: false }
    expect(selectTextFiles(exportProject(given, await readKit()))['README.md']).toContain(
      'docker build --tag web:v1 web\ndocker build --tag orders:v2 orders-v2',
    )
  })
})
