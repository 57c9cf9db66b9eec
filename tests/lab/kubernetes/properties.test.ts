import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { withDefaults } from '../../../src/lab/kubernetes/defaults.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { changed, pathsIn, SAMPLES } from '../../../tools/kubernetes/samples.ts'
import { PROJECT, read } from './project.ts'

const RUNS = { seed: 1, numRuns: Number(process.env['FUZZ_RUNS'] ?? 300) }

const placed = fc
  .constantFrom<object>(...Object.values(SAMPLES), SAMPLES.Deployment, { ...SAMPLES.Deployment, kind: 'StatefulSet' })
  .chain((sample) => fc.record({ sample: fc.constant(sample), path: fc.constantFrom(...pathsIn(sample)) }))
const anyValue = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.constantFrom(null, '', {}, [], [null], [{}], '__proto__'))
const withAnyValue = fc
  .tuple(placed, anyValue)
  .map(([{ sample, path }, value]) => changed(sample, path, (holder, step) => (holder[step] = value)))
const asYaml = (value: unknown): string => stringify(value, { version: '1.1', aliasDuplicateObjects: false })

function expectLabOrProblems(text: string): void {
  const { lab, problems } = readLab({ ...PROJECT, 'k8s/orders.yaml': text, 'faultline.cluster': '' })
  expect(lab === null).toBe(problems.length > 0)
  for (const { file, line, help } of problems) {
    expect([file, help === '']).toEqual(['k8s/orders.yaml', false])
    expect(line >= 1 && line <= text.split('\n').length).toBe(true)
  }
}

describe('the reader of manifests', () => {
  it('[KU1] gives a lab, or problems with a line and a way out, whatever a field holds', async () => {
    await fc.assert(fc.property(withAnyValue.map(asYaml), expectLabOrProblems), RUNS)
  })

  it('[KU1] does the same if a part of the text is replaced', async () => {
    const text = asYaml(SAMPLES.Deployment)
    const pieces = fc.constantFrom(
      '',
      '\n---\n',
      '\t',
      '- ',
      ': ',
      '"',
      '&a ',
      '*a',
      '<<: ',
      '{{',
      '[',
      '? ',
      '!x ',
      '\r',
    )
    const damaged = fc
      .tuple(fc.nat(text.length), fc.nat(30), pieces)
      .map(([at, length, piece]) => text.slice(0, at) + piece + text.slice(at + length))
    await fc.assert(fc.property(damaged, expectLabOrProblems), RUNS)
  })

  it('[KU1] returns objects that it would read again unchanged', async () => {
    const isStable = (manifest: object): void => {
      for (const { object } of read(JSON.stringify(manifest)).objects) {
        expect(withDefaults(object)).toEqual(object)
        expect(read(JSON.stringify(object)).objects[0]?.object).toEqual(object)
      }
    }
    await fc.assert(fc.property(withAnyValue, isStable), RUNS)
  })

  it('[KU1] never accepts a misspelt field', async () => {
    const isFree = (path: (string | number)[]): boolean =>
      /^(labels|annotations|matchLabels|selector|data|stringData)$/.test(String(path.at(-2)))
    const misspelt = placed
      .filter(({ path }) => typeof path.at(-1) === 'string' && !isFree(path))
      .map(({ sample, path }) => changed(sample, path, (holder, step) => (holder[`${step}x`] = holder[step])))
    await fc.assert(
      fc.property(misspelt, (manifest) => read(JSON.stringify(manifest)).problems.length > 0),
      RUNS,
    )
  })
})
