import { afterEach, expect, it, vi } from 'vitest'
import { incidentSchema } from '../../src/contract/incident.ts'
import { BAKERY, COMPOSE, FILE, LESSON, OWN } from '../checks/incident/bakery.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 300_000 })

let made: ReturnType<typeof folder> | null = null
afterEach(() => made?.remove())

function incident(text: string, ...options: string[]) {
  made = folder({ ...BAKERY, 'mine/compose.yaml': COMPOSE, [`mine/${FILE}`]: text })
  return faultline(made.dir, 'incident', 'mine', '--lesson', LESSON, ...options)
}

it("[IN9] prints a seed's incidents with their proofs, also for a file saved on Windows", async () => {
  const { code, stdout } = await incident(`\uFEFF${OWN.replaceAll('\n', '\r\n')}`, '--count', '2', '--json')
  const { incidents } = JSON.parse(stdout) as { incidents: unknown[] }
  expect([code, incidents.map((one) => incidentSchema.parse(one).proof.hurt > 0)]).toEqual([0, [true, true]])
})

it('[IN9] tells the story without --json, and fails if it finds too few', async () => {
  const { code, stdout, stderr } = await incident(OWN, '--count', '20')
  expect(stdout).toMatch(/A lost idempotency key, in bakery\/main.py:\d+\n {4}The complaint: You accepted my order/)
  const removed = [...stdout.matchAll(/^ {6}- +(.+)$/gm)].map(([, line]) => line!)
  expect(removed).not.toEqual([])
  expect(removed.filter((line) => !OWN.includes(line))).toEqual([])
  expect([code, stderr]).toEqual([1, expect.stringMatching(/Found \d+ incidents of 20/)])
})

it('[IN9] refuses a project that breaks a promise on a calm day', async () => {
  const { code, stderr } = await incident(OWN.replace('"order": name', '"order": "x"'))
  expect([code, stderr]).toEqual([2, expect.stringContaining('An incident needs a project that passes its checks')])
})
