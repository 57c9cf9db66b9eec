import { describe, expect, it } from 'vitest'
import { kubectl } from '../../../../src/page/panels/terminal/stores/kubectl.ts'
import type { LabAccess } from '../../../../src/page/panels/terminal/stores/lab-access.ts'

/** Returns the tones and texts that the terminal shows for a command with this result. */
async function shown(line: string, result: { code: number; stdout: string; stderr: string }): Promise<string[][]> {
  const [said, log] = [[] as string[][], [] as object[]]
  const lab = {
    hasCluster: () => true,
    newId: () => 'one',
    events: () => log,
    send: () => log.push({ kind: 'kubectl', id: 'one', ...result }),
    say: (tone: string, text: string) => said.push([tone, text]),
    wait: async (look: () => unknown) => look(),
  }
  await kubectl(lab as unknown as LabAccess, line.split(' '))
  return said
}

describe('[KU11] kubectl in the terminal', () => {
  it.each([
    [0, ['note', 'out']],
    [1, ['out', 'error']],
  ])('ends with the result of a command that exits with %i', async (code, tones) => {
    const said = await shown('apply -f k8s/', { code, stdout: 'service/orders created\n', stderr: 'Look here\n' })
    expect(said.map(([tone]) => tone)).toEqual(tones)
  })

  it.each([
    ['get pods', 'table'],
    ['rollout history deployment/orders', 'table'],
    ['get pods --show-labels', 'out'],
    ['get events', 'out'],
    ['events', 'out'],
  ])('shows the output of %s as %s', async (line, tone) => {
    expect(await shown(line, { code: 0, stdout: 'NAME\n', stderr: '' })).toEqual([[tone, 'NAME']])
  })
})
