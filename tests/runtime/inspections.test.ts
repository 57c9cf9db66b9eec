import { expect, it } from 'vitest'
import type { HostMessage } from '../../src/contract/runtime.ts'
import { Inspections } from '../../src/runtime/client/inspections.ts'

it('[J43] a host that has not announced inspections is not asked for one', async () => {
  const posted: HostMessage[] = []
  const inspections = new Inspections('run', (message) => posted.push(message))
  const asked = inspections.inspect('db', {})
  inspections.begin(undefined)
  expect(await asked).toEqual({ error: expect.stringContaining('too old') })
  expect(posted).toEqual([])
})
