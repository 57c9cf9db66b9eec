import fs from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../src/node/system/paths.ts'
import { openBed, ourEdits, SETTLE_MS, warmed } from '../browser/chromium.ts'
import { times, type Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { byTurns } from '../kit/rounds.ts'
import { edited } from '../labs/drive.ts'
import { untilAnswer } from '../peers/http.ts'
import { benchPython } from '../peers/python.ts'
import { freePort, startUvicorn } from '../peers/uvicorn.ts'

export const bench: Bench<{ settleMs: number }> = {
  name: 'edit',
  measures: 'Chromium: from an edit of a running service to the first response that shows it',
  against: 'uvicorn --reload on CPython, the same file',
  unit: 'ms',
  better: 'less',
  budget: times(20),
  rounds: 7,
  full: { settleMs: SETTLE_MS },
  short: { settleMs: 0 },
  browser: true,
  startsPeer: true,
  async measure(plan) {
    const python = plan.withPeer ? await benchPython() : undefined
    const bed = await openBed()
    const page = await warmed(await bed.open('ours'), plan.settleMs)
    await ourEdits(page, 1)
    const folder = path.join(CACHE, 'bench', 'edit')
    const file = path.join(folder, 'main.py')
    fs.mkdirSync(folder, { recursive: true })
    fs.writeFileSync(file, edited('first'))
    const service = python && startUvicorn(python, folder, await freePort(), { args: ['--reload'] })
    try {
      if (service) await untilAnswer(service.url)
      let edits = 0
      const peer = async (url: string): Promise<number> => {
        const word = `edit-${++edits}`
        const begun = now()
        fs.writeFileSync(file, edited(word))
        await untilAnswer(url, ({ text }) => text.includes(word))
        return now() - begun
      }
      const found = await byTurns(plan, async () => (await ourEdits(page, 1))[0]!, service && (() => peer(service.url)))
      return { ...found, extra: python && { python: python.version } }
    } finally {
      await service?.stop()
      await bed.close()
    }
  },
}
