import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { applyArguments } from '../../../src/contract/kubectl.ts'
import { readManifests } from '../../../src/lab/kubernetes/manifests.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { CASES } from '../../../tools/kubernetes/kustomize/cases.ts'
import { labOutcome, recordedOutcomes } from '../../../tools/kubernetes/kustomize/record.ts'
import { deployment, DOCKERFILE, service } from './project.ts'

describe('Kustomize', () => {
  const real = recordedOutcomes()
  it.each(Object.keys(CASES))('[KU12] makes what the real one makes of %s', (name) => {
    expect(labOutcome(CASES[name]!)).toEqual(real[name])
  })

  it('[KU12] gives objects, or problems with a line and a way out, whatever a field holds', async () => {
    const small = Object.values(CASES).filter((files) => !files['base/others.yaml'])
    const broken = fc.property(
      fc.constantFrom(...small),
      fc.nat(),
      fc.jsonValue({ maxDepth: 1 }),
      (files, at, value) => {
        const file = files['dev/patch.yaml']?.includes('---') === false ? 'dev/patch.yaml' : 'dev/kustomization.yaml'
        const places: [Record<string, unknown>, string][] = []
        const whole: unknown = JSON.parse(JSON.stringify(parse(files[file]!)), function (key, one: unknown) {
          if (key !== '') places.push([this, key])
          return one
        })
        const [parent, key] = places[at % places.length]!
        parent[key] = value
        const { problems } = readManifests({ ...files, [file]: stringify(whole) }, ['dev/kustomization.yaml'])
        expect(problems.filter(({ file, line, help }) => !(file in files && line >= 1 && help))).toEqual([])
      },
    )
    await fc.assert(broken, { seed: 1, numRuns: 300 })
  })
})

const BASE = {
  'orders/Dockerfile': DOCKERFILE,
  'orders/main.py': '',
  'k8s/base/kustomization.yaml': 'resources: [orders.yaml]\n',
  'k8s/base/orders.yaml': `${deployment('orders', 'orders:v1', 'env: [{name: A, value: a}]')}---\n${service()}`,
}
const overlays = (...names: string[]): Record<string, string> =>
  Object.fromEntries(
    names.map((name) => [
      `k8s/${name}/kustomization.yaml`,
      `resources: [${'../'.repeat(name.split('/').length)}base]\nnameSuffix: -${name.split('/').at(-1)}\n`,
    ]),
  )

describe('a project with overlays', () => {
  it.each([
    [['overlays/dev', 'overlays/prod'], 'orders-dev', 'this overlay. To choose `k8s/overlays/prod` instead'],
    [['aws', 'local', 'staging'], 'orders-local', 'this overlay. To choose `k8s/aws` or `k8s/staging` instead'],
    [['overlays/shop'], 'orders-shop', 'this overlay. To choose another'],
    [['overlays/prod'], 'orders', 'this base, without an overlay. To choose `k8s/overlays/prod` instead'],
    [['aws', 'azure'], 'orders', 'this base, without an overlay. To choose `k8s/aws` or `k8s/azure` instead'],
  ])('[KU12] chooses among %j, and says so', (names, name, note) => {
    const { lab } = readLab({ ...BASE, ...overlays(...names) })
    expect(lab!.services.map((one) => one.name)).toEqual([name])
    expect(lab!.notes).toEqual([expect.stringContaining(note)])
  })

  it('[KU12] takes the overlay that faultline.cluster names, and applies edits through it', () => {
    const { lab } = readLab({ ...BASE, ...overlays('dev', 'prod'), 'faultline.cluster': 'k8s/prod/\n' })
    expect([lab!.services[0]!.name, lab!.notes]).toEqual(['orders-prod', undefined])
    expect(applyArguments(['k8s/base/orders.yaml'], lab!.cluster)).toEqual(['apply', '-k', 'k8s/prod'])
    expect(applyArguments(['job.yaml'], lab!.cluster)).toEqual(['apply', '-f', 'job.yaml'])
  })

  const patch = (line: string): string =>
    `kind: Deployment\nmetadata: {name: orders}\nspec:\n  template:\n    spec:\n      containers:\n        - name: main\n          ${line}\n`
  const OWN = 'k8s/dev/kustomization.yaml'
  it.each([
    ['helmCharts: [{name: redis}]', {}, `${OWN}:2`, 'does not support `helmCharts`'],
    ['bases:\n- github.com/shop/base', {}, `${OWN}:3`, 'does not download'],
    ['secretGenerator:\n- name: a\n  envs: [.env]', {}, `${OWN}:4`, 'there is no file .env'],
    ['replicas:\n- {name: orders, count: -1}', {}, `${OWN}:3`, 'must be greater than or equal to 0'],
    [
      'patches:\n- target: {name: orders}\n  patch: |-\n    - {op: test, path: /a}\n    - {op: remove, path: /a}',
      {},
      `${OWN}:6`,
      'cannot remove /a',
    ],
    ['patches: [{path: a.yaml}]', { 'k8s/dev/a.yaml': patch('arg: [a]') }, 'k8s/dev/a.yaml:8', 'unknown field'],
    [
      'patches: [{path: a.yaml}]',
      {
        'k8s/dev/a.yaml': patch('env: [{name: B}]'),
        'k8s/base/orders.yaml': deployment('orders', 'orders:v1', 'env:', '- name: A', '  value: 1'),
      },
      'k8s/base/orders.yaml:16',
      'cannot unmarshal number',
    ],
  ])('[KU12] names the line that is at fault: %j', (text, more, place, message) => {
    const { problems } = readLab({ ...BASE, [OWN]: `resources: [../base]\n${text}\n`, ...more })
    expect([...new Set(problems.map((one) => `${one.file}:${one.line}`))]).toEqual([place])
    expect(problems[0]!.message).toContain(message)
  })
})
