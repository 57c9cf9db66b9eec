import { expect, it } from 'vitest'
import { ClusterFiles } from '../../../src/page/lab/stores/cluster/unapplied.ts'
import { deployment, service, TestCluster } from './harness.ts'

const FILE = 'k8s/kustomization.yaml'
const withColour = (colour: string) => ({
  [FILE]: `resources: [app.yaml]\nconfigMapGenerator: [{name: settings, literals: [COLOUR=${colour}]}]\n`,
})

it('[KU12] rolls out a changed generator with apply -k, because the name of its ConfigMap changes', async () => {
  const objects = [deployment({ envFrom: [{ configMapRef: { name: 'settings' } }] }), service()]
  const cluster = await new TestCluster(objects, 1, withColour('grey')).run(5)
  expect(await cluster.fetch('http://orders/env/COLOUR')).toBe('grey')
  expect(cluster.kubectl('apply -k k8s', withColour('blue'))).toMatch(
    /^configmap\/settings-\w{10} created\nservice\/orders unchanged\ndeployment.apps\/orders configured\n$/,
  )
  await cluster.run(10)
  expect(await cluster.fetch('http://orders/env/COLOUR')).toBe('blue')
  expect(cluster.kubectl('kustomize k8s')).toMatch(/^apiVersion: v1\ndata:\n {2}COLOUR: blue\nkind: ConfigMap\n/)
  expect(cluster.kubectl('apply -k orders')).toContain("unable to find one of 'kustomization.yaml'")
  expect(cluster.kubectl('kustomize k8s', { [FILE]: 'vars: [a]' })).toContain(
    `${FILE}:1: a lab does not support \`vars\``,
  )
})

it('[KU11] counts an edit of a kustomization as unapplied until apply -k', async () => {
  const cluster = await new TestCluster([deployment()], 1, withColour('grey')).run(5)
  const unapplied = () =>
    new ClusterFiles(cluster.request, cluster.world.log.events).unapplied({
      ...cluster.request.files,
      ...withColour('blue'),
    })
  expect(unapplied().manifests).toEqual([FILE])
  cluster.kubectl('apply -k ./k8s/', withColour('blue'))
  expect(unapplied().manifests).toEqual([])
})
