import { describe, expect, it, vi } from 'vitest'
import { Prover, type Candidate } from '../../../src/checks/incident/prover.ts'
import { playShift, type IncidentSubject, type Played } from '../../../src/checks/incident/shift.ts'
import { emails, placed, shiftOf, type Exchange } from './fake-shift.ts'

vi.mock('../../../src/checks/incident/shift.ts', { spy: true })

const IDS = ['a-1', 'a-2', 'a-3', 'a-4']
const CUSTOMERS = IDS.map(placed)
const HEALTHY = shiftOf(CUSTOMERS, [emails(...IDS)])

/** Proves a release that has this shift with the trigger. Every other shift is healthy. */
function prove(triggered: Played) {
  vi.mocked(playShift).mockResolvedValue(HEALTHY).mockResolvedValueOnce(triggered)
  const subject = { run: { files: { 'main.py': '' } } } as unknown as IncidentSubject
  const change = { title: 'Tidy up', file: 'main.py', patches: [] }
  const candidate = { mistake: {}, release: { changes: [change], guilty: 0 } } as unknown as Candidate
  return new Prover(subject, HEALTHY).prove(candidate, { kind: 'resend' })
}

describe('[IN3] a proof', () => {
  it('needs fewer than half of the customers to be hurt', async () => {
    const without = (count: number) => shiftOf(CUSTOMERS, [emails(...IDS.slice(count))], 'a-1 has no email')
    expect(await prove(without(1))).toMatchObject({ incident: { proof: { customers: 4, hurt: 1 } } })
    expect(await prove(without(2))).toBeNull()
  })

  it('needs a hurt customer who can be followed', async () => {
    const named = (logged: string) => {
      const first: Exchange = ['POST /orders', 201, { id: 'a-1' }, { sent: { seats: 2 }, logged }]
      return shiftOf(CUSTOMERS.with(0, first), [], 'a-1 was attempted 30 times')
    }
    expect(await prove(named('retrying a-1'))).toMatchObject({ incident: { proof: { clues: [{ where: 'logs' }] } } })
    expect(await prove(named('retrying'))).toBeNull()
  })
})
