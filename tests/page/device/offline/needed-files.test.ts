import { expect, it } from 'vitest'
import type { Lesson } from '../../../../src/contract/lesson.ts'
import { neededFiles, sumFileSizes, type Site } from '../../../../src/page/device/offline/stores/needed-files.ts'
import { offlineNeeds } from '../../../../src/publish/site/offline-needs.ts'
import { lesson } from '../../fakes.ts'

const file = (path: string, more = {}) => ({ path, size: 1000, sha256: 'a'.repeat(64), ...more })
const inPart = (id: string, code = ''): Lesson => ({
  ...lesson,
  part: { ...lesson.part, id },
  start: { ...lesson.start, 'extra.py': code },
})

const site: Site = {
  manifests: {
    sandbox: {
      first: { ...file('first.xz'), parts: ['snapshot'] },
      snapshot: file('snapshot.bin', { name: 'snapshot' }),
      files: [file('site.zip', { gz: 300 })],
      optional: [
        file('optional/postgres/program.wasm', { gz: 200 }),
        file('optional/onnxruntime/ort.wasm'),
        file('optional/packs/numpy.zip', { leftOut: 'NumPy' }),
      ],
    },
    editor: { files: [file('pyright.js', { xz: 100 })] },
  },
  needs: offlineNeeds(
    [
      { lesson: inPart('plain') },
      { lesson: inPart('database') },
      { lesson: inPart('database', 'import psycopg') },
      { lesson: inPart('models'), variants: [{ lesson: inPart('models', 'import onnxruntime') }] },
    ],
    { 'humanize-4': new Uint8Array(7) },
  ),
}
const namesFor = (...parts: string[]): string[] => neededFiles(site, parts).map(({ address }) => address.split('?')[0]!)
const besidesPlain = (...parts: string[]) => namesFor(...parts).filter((name) => !namesFor('plain').includes(name))

it('[K25] every part needs the sandbox, the editor and the packages, each in the form that the site has', () => {
  expect(namesFor('plain')).toEqual([
    'sandbox/first.xz',
    'sandbox/site.zip.gz',
    'editor/pyright.js.xz',
    'packages/humanize-4.zip',
    'sandbox/worker.js',
    'editor/ruff.js',
  ])
  expect(sumFileSizes(neededFiles(site, ['plain']).slice(0, 4))).toBe(1000 + 300 + 100 + 7)
  expect(namesFor()).toEqual([])
})

it('[K25] a part needs what any of its lessons uses, in any variant', () => {
  expect(besidesPlain('database')).toEqual(['sandbox/optional/postgres/program.wasm.gz'])
  expect(besidesPlain('models')).toEqual(['sandbox/optional/onnxruntime/ort.wasm'])
  expect(besidesPlain('plain', 'database', 'models')).toHaveLength(2)
})
