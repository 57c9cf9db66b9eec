import { describe, expect, it } from 'vitest'
import { toFileContent, type Files } from '../../../src/contract/files.ts'
import type { Packages } from '../../../src/contract/lab.ts'
import { WHEEL_PACKS } from '../../../src/contract/packs.ts'
import type { Process, ProcessSpec } from '../../../src/contract/process.ts'
import { metadataOfPacks } from '../../../src/lab/packages/packs.ts'
import { zipInstalledFiles } from '../../../src/lab/packages/wheel.ts'
import { createProcessFactory } from '../../../src/process/factory.ts'
import { MachinePool } from '../../../src/process/pool.ts'
import { StepCache } from '../../../src/process/step-cache.ts'
import { runProgram } from '../../../src/runtime/engine/run-program.ts'
import type { World } from '../../../src/kernel/index.ts'
import { newWorld } from '../../../src/runtime/engine/new-world.ts'
import { IMAGE } from '../../../src/node/system/paths.ts'
import { known, modelFile } from '../inference/models.ts'
import { factory, image, LIMITS, platform, pool } from '../sandbox.ts'
import { hashesOfRunsInFreshThread } from '../../runtime/hashes.ts'
import { numpyLab } from './lab.ts'

const NUMPY = WHEEL_PACKS[0]!

async function python(
  code: string,
  { packages = {}, files = {}, on = pool }: { packages?: Packages; files?: Files; on?: MachinePool } = {},
): Promise<string> {
  let output = ''
  const program = {
    name: 'program',
    argv: ['python', '-c', code],
    files,
    env: {},
    seed: 1,
    epoch: 0,
    packages,
    limits: { ...LIMITS, output: 1e7 },
  }
  const { detail } = await runProgram(program, on, platform, (_stream, text) => {
    output += text
  })
  return output + detail
}

async function logOf(seed: number, processes = factory): Promise<World['log']['events']> {
  const world = newWorld({ request: numpyLab(seed), factory: processes })
  await world.boot()
  await world.runUntil(7e9)
  world.dispose()
  return world.log.events
}

const SPEC: ProcessSpec = {
  name: 'web',
  hostname: 'web',
  ip: '10.0.0.1',
  argv: ['uvicorn', 'main:app', '--port', '80'],
  cwd: '/app',
  env: {},
  entropy: [1, 2, 3, 4],
  epoch: 0,
  files: {
    '/app/main.py':
      'import numpy as np\nfrom fastapi import FastAPI\napp = FastAPI()\ndice = np.random.default_rng()\n',
  },
}

async function say(process: Process, code: string): Promise<string> {
  const { outputs } = await process.step(2, [{ kind: 'eval', id: 'e', code }])
  return outputs.map((output) => (output.kind === 'eval' ? output.text : '')).join('')
}

/** A pool whose optional files have to be fetched, as in the page. `fetched` collects the names of the packs. */
function pagePool(fetched: string[] = []): MachinePool {
  const bytes = (name: string) => {
    if (name.startsWith('packs/')) fetched.push(name)
    return image.optional.bytes(name)
  }
  const optional = { bytes, module: (name: string) => image.optional.module(name) }
  return new MachinePool(Object.create(image, { optional: { value: optional } }) as typeof image, { base: `${IMAGE}/` })
}

const factoryOf = (machines: MachinePool) => createProcessFactory(machines, platform, { limits: LIMITS })

async function started(spec: ProcessSpec, processes = factory): Promise<Process> {
  const process = await processes.create(spec)
  await process.step(1, [{ kind: 'start' }])
  return process
}

const PLAIN = { ...SPEC, files: { '/app/main.py': 'from fastapi import FastAPI\napp = FastAPI()\n' } }

describe('[P13] a program with packs', { timeout: 180_000 }, () => {
  it('has the real NumPy', async () => {
    expect(
      await python(`
import numpy as np
print(np.__version__, np.linalg.solve([[2, 0], [0, 4]], [2, 2]), np.fft.rfft([1, 1, 1, 1]).real, np.unique(['b', 'a', 'b']))
print(np.random.RandomState(0).rand(), np.random.default_rng(42).random(), np.array([1]).dtype)
try:
    np.linalg.inv(np.zeros((2, 2)))
except np.linalg.LinAlgError as error:
    print(error)
`),
    ).toBe(
      `${NUMPY.version} [1.  0.5] [4. 0. 0.] ['a' 'b']\n0.5488135039273248 0.7739560485559633 int32\nSingular matrix\n`,
    )
  })

  it('has the real msgspec', async () => {
    expect(
      await python(`
import msgspec
class Order(msgspec.Struct):
    id: int
print(msgspec.msgpack.decode(msgspec.msgpack.encode(Order(2**40)), type=Order))
try:
    msgspec.json.decode(b'{"id": "1"}', type=Order)
except msgspec.ValidationError as error:
    print(error)
`),
    ).toBe('Order(id=1099511627776)\nExpected `int`, got `str` - at `$.id`\n')
  })

  it.each(WHEEL_PACKS)('finds $name with pip, and can import all its compiled modules', async ({ name, version }) => {
    expect(await python('from faultline.program import pip; pip.main(["list"])')).toContain(`\n${name}==${version}\n`)
    expect(
      await python(`
import importlib, importlib.metadata, pathlib
print(importlib.metadata.version('${name}'))
root = pathlib.Path(importlib.import_module('${name.replace(/-py$/, '')}').__file__).parent.parent
names = ['.'.join(path.relative_to(root).parts).split('.cpython')[0] for path in root.rglob('*.so')]
print(len([importlib.import_module(name) for name in names]) > 0)
`),
    ).toBe(`${version}\nTrue\n`)
  })

  it('fetches a pack at its first import, and not because it is declared', async () => {
    const fetched: string[] = []
    const options = { on: pagePool(fetched), packages: metadataOfPacks(['numpy', 'msgspec']) }
    expect(await python('import importlib.metadata as m; print(m.version("numpy"))', options)).toBe(
      `${NUMPY.version}\n`,
    )
    expect(fetched).toEqual([])
    const code = 'import numpy; print(id(numpy.ones(9)), id(bytes(9999)))'
    expect(await python(code, options)).toBe(await python(code, options))
    expect(fetched).toEqual(['packs/numpy.zip'])
  })

  it('shows a pack to a library only if the service asks for it', async () => {
    const source = 'try:\n    import msgspec\nexcept ImportError:\n    print("without")\nelse:\n    print("with")\n'
    const library = { 'trying-1.0': zipInstalledFiles([['trying.py', new TextEncoder().encode(source)]]) }
    expect(await python('import trying', { packages: library })).toBe('without\n')
    expect(await python('import trying', { packages: { ...library, ...metadataOfPacks(['numpy', 'msgspec']) } })).toBe(
      'with\n',
    )
  })

  it('prefers a module of its own', async () => {
    expect(await python('import numpy', { files: { 'numpy.py': 'print("own")' } })).toBe('own\n')
  })

  it('says why a pack could not be fetched', async () => {
    const optional = { ...image.optional, bytes: () => Promise.reject(new Error('no connection')) }
    const on = new MachinePool(Object.create(image, { optional: { value: optional } }) as typeof image, {
      base: `${IMAGE}/`,
    })
    expect(await python('import numpy', { on })).toMatch(
      /ImportError: this package could not be fetched: .*no connection/,
    )
  })

  it('[I24] gives real arrays to onnxruntime, and gets real ones back', async () => {
    const files = Object.fromEntries(
      ['scores.onnx', 'texts.onnx'].map((name) => [name, toFileContent(modelFile(name))]),
    )
    const { rows, results } = known['scores']!
    expect(
      await python(
        `
import numpy as np, onnxruntime
session = onnxruntime.InferenceSession('scores.onnx')
rows = np.array(${JSON.stringify(rows)}, np.float32)
[found] = session.run(None, {'x': np.asfortranarray(rows)})
np.testing.assert_allclose(found, ${JSON.stringify(results[0])}, rtol=1e-5)
print(type(found) is np.ndarray, found.dtype, found.shape, found.flags.writeable)
print(repr(onnxruntime.InferenceSession('texts.onnx').run(None, {'x': np.array(['a', 'é'])})))
try:
    session.run(None, {'x': rows.astype(np.float64)})
except Exception as error:
    print(type(error).__name__)
`,
        { files },
      ),
    ).toBe("True float32 (5, 3) True\n[array(['a', 'é'], dtype=object)]\nInvalidArgument\n")
  })

  it('[I24] converts an int32 array for a model that expects int64, and warns', async () => {
    const code = `
import numpy as np, onnxruntime
print(onnxruntime.InferenceSession('large.onnx').run(None, {'x': [2.0], 'size': np.array([3])})[0])`
    expect(await python(code, { files: { 'large.onnx': toFileContent(modelFile('large.onnx')) } })).toMatch(
      /^\S+:3: RuntimeWarning: the model's input 'size' is int64, .* Write dtype=np\.int64.*\n6\.0\n$/s,
    )
  })

  it('has the same log for the same seed, in new and in used interpreters, and works after a restart', async () => {
    const first = await logOf(1)
    const text = JSON.stringify(first)
    const bodyOf = (id: string) =>
      first.flatMap((event) => (event.kind === 'http.response' && event.request === id ? [event.body.text] : [])).join()
    for (const second of [2, 3, 6]) {
      expect(bodyOf(`real-${second}`)).toContain(`{"version":"${NUMPY.version}","bits":[`)
      expect(bodyOf(`late-${second}`)).toContain('{"encoded":')
    }
    expect(JSON.stringify(await logOf(2))).not.toBe(text)
    expect(JSON.stringify(await logOf(1))).toBe(text)
    const cached = new StepCache().wrap(factory, '')
    await logOf(2, cached)
    for (let i = 0; i < 2; i++) expect(JSON.stringify(await logOf(1, cached))).toBe(text)
  })

  it('has the same log in the engine, whatever has run before', async () => {
    const [one, two, again] = await hashesOfRunsInFreshThread([numpyLab(1), numpyLab(2), numpyLab(1)])
    expect(again).toBe(one)
    expect(two).not.toBe(one)
    expect(await hashesOfRunsInFreshThread([numpyLab(2)])).toEqual([two])
  })

  const DICE =
    'print(dice.random(), np.fft.fft(dice.random(2)), np.linalg.det(dice.random((3, 3))), np.array([2**30]) * 4)'

  it('goes on from a checkpoint, also in an interpreter that has never imported NumPy', async () => {
    const one = await started(SPEC)
    const checkpoint = one.checkpoint()
    const expected = await say(one, DICE)
    expect(expected).toMatch(/overflow encountered in multiply.*\n0\.\d+ \[/s)
    expect(await say(one, DICE)).not.toBe(expected)
    one.restore(checkpoint)
    expect(await say(one, DICE)).toBe(expected)
    const other = await factoryOf(new MachinePool(image, { base: `${IMAGE}/` })).create(SPEC)
    other.restore(checkpoint)
    expect(await say(other, DICE)).toBe(expected)
    for (const process of [one, other]) process.kill()
  })

  it('goes back and forth between checkpoints that have other libraries in the same places', async () => {
    const process = await started(PLAIN)
    const before = process.checkpoint()
    const use = 'print(msgspec.json.encode(np.linalg.inv([[4.0]]).tolist()), np.random.RandomState(0).randint(9))'
    const after = []
    for (const modules of ['msgspec, numpy as np', 'numpy.fft, numpy as np, msgspec']) {
      process.restore(before)
      await say(process, `import ${modules}`)
      after.push(process.checkpoint())
    }
    for (const checkpoint of [...after, ...after]) {
      process.restore(checkpoint)
      expect(await say(process, use)).toBe("b'[[0.25]]' 5\n")
    }
    process.kill()
  })

  it('goes on from a saved state in another engine, which fetches the pack', async () => {
    const one = await started(SPEC)
    const saved = structuredClone(one.save!())
    const fetched: string[] = []
    const other = await factoryOf(pagePool(fetched)).create(SPEC)
    await other.load!(saved)
    expect([await say(other, DICE), fetched]).toEqual([await say(one, DICE), ['packs/numpy.zip']])
    for (const process of [one, other]) process.kill()
  })

  it('leaves nothing to later programs, down to the addresses of their objects', async () => {
    const code = 'import sys; print("msgspec" in sys.modules, id(object())); import msgspec; print(id(bytes(9999)))'
    const [untouched, used] = [pagePool(), pagePool()]
    const expected = await python(code, { on: untouched })
    expect(expected).toMatch(/^False \d+\n\d+\n$/)
    await python('import numpy, msgspec', { on: used })
    for (let i = 0; i < 2; i++) expect(await python(code, { on: used })).toBe(expected)
  })

  it('reaches its memory limit, and the next program starts as usual', async () => {
    const code = 'import numpy as np; print(id(np.ones(10**7)))'
    const first = await python(code)
    expect(await python('import numpy as np; np.ones(10**8)')).toContain('memory')
    expect(await python(code)).toBe(first)
  })
})
