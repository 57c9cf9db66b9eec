import { describe, expect, it } from 'vitest'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { restoredText } from '../../../src/page/device/backup/restored-text.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const FAILED = { points: 0, pointsMax: 1, error: '', results: [] }

function open(browser = fakeBrowser()) {
  const clock = { day: 1 }
  const ports = { ...browser.tab().ports, now: () => new Date(2027, 2, clock.day, 23, 30).getTime() }
  return { browser, clock, ports, app: createStores({ cards: [lesson], loadLesson: async () => lesson }, ports) }
}

describe('[D30] a day of study', () => {
  it('is one with a check or a new step, whatever the result', async () => {
    const { app, clock, browser } = open()
    await app.progress.getState().load()
    expect(app.studyDays()).toEqual([])
    await app.progress.getState().tick(lesson.id, 'run')
    clock.day = 2
    await app.progress.getState().tick(lesson.id, 'run')
    clock.day = 3
    await app.progress.getState().record(lesson.id, FAILED)
    await app.progress.getState().record(lesson.id, FAILED)
    expect(open(browser).app.studyDays()).toEqual(['2027-03-01', '2027-03-03'])
  })

  it('goes into a backup, and restoring one adds its days but not today', async () => {
    const [here, other] = [open(), open()]
    await here.app.progress.getState().tick(lesson.id, 'run')
    other.clock.day = 5
    await other.app.progress.getState().tick(lesson.id, 'run')
    other.clock.day = 9
    const restored = await other.app.loadProgress(await here.app.saveProgress())
    expect(other.app.studyDays()).toEqual(['2027-03-01', '2027-03-05'])
    expect(restoredText(restored, [lesson])).toEqual(['Restored 1 day of study history.'])
  })

  it('survives damage to the others', () => {
    const { app, ports } = open()
    ports.activity.write('study-days', [null, 'yesterday', '2027-02-01'])
    expect(app.studyDays()).toEqual(['2027-02-01'])
  })
})
