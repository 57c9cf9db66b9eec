import { afterEach, describe, expect, it, vi } from 'vitest'
import { machineFailure } from '../../../src/contract/machine-failure.ts'
import { grade, image } from './harness.ts'

vi.setConfig({ testTimeout: 180_000 })
afterEach(() => vi.restoreAllMocks())

const MEGABYTE = 2 ** 20
const lab = (body: string, more = '') => ({
  'compose.yaml': `services:
  shop:
    build: ./shop
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    ports: ["8001:8001"]
${more}`,
  'shop/main.py': `from fastapi import FastAPI
app = FastAPI()

@app.get("/")
async def show():
    ${body}
`,
})
const CHECKS = { 'checks/test_shop.py': 'def test_shop(lab):\n    assert lab.get("http://shop:8001/").ok\n' }
const DATABASE = '  db:\n    image: postgres:18\n    environment: {POSTGRES_PASSWORD: secret}\n'

function refuseMemory(): void {
  const { grow } = WebAssembly.Memory.prototype
  vi.spyOn(WebAssembly.Memory.prototype, 'grow').mockImplementation(function (this: WebAssembly.Memory, pages) {
    if (pages * 65_536 > 200 * MEGABYTE)
      throw new RangeError('WebAssembly.Memory.grow(): Unable to grow instance memory')
    return grow.call(this, pages)
  })
}

describe('[G37] there is no verdict', () => {
  it('if the machine refuses memory that a service may have', async () => {
    refuseMemory()
    // Interpreters that were made earlier have the real function.
    await expect(grade(lab('return len(bytearray(300 * 2**20))'), CHECKS)).rejects.toThrow(/no memory left/)
  })

  it.each([
    ['a database', lab('pass', DATABASE)],
    ['a pack', lab('import numpy')],
  ])('if %s cannot be downloaded', async (_, files) => {
    vi.spyOn(image.optional, 'bytes').mockRejectedValue(machineFailure('You are offline.'))
    await expect(grade(files, CHECKS)).rejects.toThrow('This is not caused by your code. You are offline.')
  })
})

it('[G37] a service that exceeds its own limit fails', async () => {
  const { error, of } = await grade(lab('return len(bytearray(900 * 2**20))'), CHECKS)
  expect([error, of('test_shop').outcome]).toEqual(['', 'failed'])
})

it('[G37] there is no verdict if the machine refuses PostgreSQL memory', async () => {
  refuseMemory()
  const files = lab('pass', `${DATABASE}    volumes: ["./init.sql:/docker-entrypoint-initdb.d/init.sql"]\n`)
  const script = "SELECT length(repeat('x', 300000000));"
  await expect(grade({ ...files, 'init.sql': script }, CHECKS)).rejects.toThrow(/no memory left/)
})
