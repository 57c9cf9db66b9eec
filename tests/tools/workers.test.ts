import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { Workers } from '../../tools/plan/workers.ts'
import { tempFolder } from './temp.ts'

const PLAN = `
import fs from 'node:fs'
const log = (text) => fs.appendFileSync(new URL('log', import.meta.url), text + ' ')
const task = (run) => ({ step: () => ({ name: 'Test of workers', inputs: [], outputs: [], isWanted: true, run }) })
export const PLAN = {
  pid: task(() => log(process.pid)),
  late: task(async (_, made) => { log('before'); await made('other'); log('after') }),
  failing: task(() => { throw new Error('no network') }),
  crashing: task(() => process.exit(3)),
}`

function start() {
  const folder = tempFolder({ 'plan.mjs': PLAN })
  const workers = new Workers(pathToFileURL(path.join(folder, 'plan.mjs')))
  onTestFinished(() => workers.close())
  return { workers, log: () => fs.readFileSync(path.join(folder, 'log'), 'utf8').trim().split(' ') }
}
const nothing = async (): Promise<void> => {}

it('uses a process of the pool again, and no other', async () => {
  const { workers, log } = start()
  for (const isPooled of [true, false, true]) await workers.run('pid', nothing, { isPooled })
  const [first, alone, again] = log()
  expect([again === first, alone === first]).toEqual([true, false])
})

it('lets a step wait for another part of the way through, and fail with it', async () => {
  const { workers, log } = start()
  const seen: string[] = []
  await workers.run('late', async (task) => void seen.push(task, ...log()), { isPooled: true })
  expect([seen, log().at(-1)]).toEqual([['other', 'before'], 'after'])
  const failed = workers.run('late', () => Promise.reject(new Error('no snapshot')), { isPooled: false })
  await expect(failed).rejects.toThrow('no snapshot')
})

it("reports a step's error, and the end of its process", async () => {
  const { workers } = start()
  await expect(workers.run('failing', nothing, { isPooled: true })).rejects.toThrow(/^no network$/)
  await expect(workers.run('crashing', nothing, { isPooled: true })).rejects.toThrow('"crashing" ended with code 3')
})
