import { afterEach, expect, it, vi } from 'vitest'
import type { Challenge } from '../../src/contract/defence.ts'
import { BOUND, COMPOSE, FILE, LESSON, OWN, SHOP, withMistakes } from '../checks/locate/shop.ts'
import { course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 300_000 })

let made: ReturnType<typeof folder> | null = null
afterEach(() => made?.remove())

function defend(text: string, ...options: string[]) {
  made = folder({ ...SHOP, 'mine/compose.yaml': COMPOSE, [`mine/${FILE}`]: text })
  return faultline(made.dir, 'defend', 'mine', '--lesson', LESSON, ...options)
}

it("[DF1] prints a seed's challenges with their proofs, also for a file saved on Windows", async () => {
  const { code, stdout } = await defend(`\uFEFF${OWN.replaceAll('\n', '\r\n')}`, '--count', '3', '--json')
  const { challenges } = JSON.parse(stdout) as { challenges: Challenge[] }
  expect([code, challenges.length]).toEqual([0, 3])
  expect(challenges.find(({ bug }) => bug)!.bug!.proof.at(-1)).toMatchObject({ do: 'send' })
})

it('refuses a project that does not pass', async () => {
  const { code, stderr } = await defend(withMistakes(BOUND))
  expect([code, stderr]).toEqual([2, expect.stringContaining('A defence needs a project that passes its checks')])
})

it('[DF6] check says when a solution is too short for a defence', async () => {
  made = folder(course(lesson()))
  const { code, stdout } = await faultline(made.dir, 'check', LESSON, '--quick')
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining('The solution is too short for a defence of 5 challenges'),
  ])
})
