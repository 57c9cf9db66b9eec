import { describe, expect, it } from 'vitest'
import { computePlatformStanding } from '../../../../src/page/school/platform/adapters/results.ts'
import { freshBrowser, idle, LESSONS, STARTER } from './learner.ts'
import { isCompleteInMoodle, moodleGrade } from './moodle.ts'
import { Player } from './player.ts'

const [first, second, third] = LESSONS
const inMoodle = (...players: Player[]) => {
  const tracks = players.map(({ track }) => track)
  return [moodleGrade(tracks), isCompleteInMoodle(tracks)]
}

describe('[K10] with Moodle’s default settings', () => {
  it('the grade is the share of all points, and the course is complete with its last lesson', async () => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch())
    await page.earn(first)
    expect(inMoodle(player)).toEqual([12.5, false])
    expect(page.says()).toBe('Your learning platform has your score: 12.5 out of 100 for the course.')
    await page.earn(second, 10)
    expect(inMoodle(player)).toEqual([25, false])
    await page.earn(second)
    await page.earn(third)
    await page.close()
    expect(inMoodle(player)).toEqual([100, true])
    expect(player.track).toMatchObject({ 'cmi.core.exit': 'suspend', 'cmi.core.score.max': '100' })
  })

  it('opening the course and leaving earns nothing', async () => {
    const player = new Player()
    await (await freshBrowser().open(player.launch())).close()
    expect([inMoodle(player), player.track['cmi.core.lesson_status']]).toEqual([[0, false], 'incomplete'])
  })

  it('no rounding gives 100 while a check fails', () => {
    const almost = { lessonId: first.id, passed: ['a'], total: 2, points: 99_999, pointsMax: 100_000 }
    expect(Math.round(computePlatformStanding([first], { [first.id]: almost }).score * 1e4)).toBe(9999)
  })

  it('a SCO for each lesson gives 100 for one of them, which is why it is not the default', async () => {
    const players = LESSONS.map(() => new Player())
    const page = await freshBrowser().open(players[0]!.launch(), { only: first.id })
    await page.earn(first)
    expect(inMoodle(...players)).toEqual([100, true])
  })

  it('results from several browsers add up', async () => {
    const player = new Player()
    for (const one of LESSONS) {
      const page = await freshBrowser().open(player.launch())
      await page.earn(one)
      await page.close()
    }
    expect([player.scores, inMoodle(player)]).toEqual([
      [12.5, 50, 100],
      [100, true],
    ])
  })

  it('results from two tabs add up', async () => {
    const [player, browser] = [new Player(), freshBrowser()]
    const [one, other] = [await browser.open(player.launch()), await browser.open(player.launch())]
    await one.earn(third)
    await other.earn(first)
    expect(player.scores).toEqual([50, 62.5])
  })

  it('a fresh browser never lowers the score, even if the platform has lost everything else', async () => {
    const player = new Player()
    player.track = { 'cmi.core.lesson_status': 'incomplete', 'cmi.core.score.raw': '50' }
    const page = await freshBrowser().open(player.launch())
    await page.earn(first)
    await page.close()
    expect([inMoodle(player), page.says()]).toEqual([[50, false], expect.stringContaining('50 out of 100')])
  })

  it('results that a browser has from a package with a SCO for each lesson count for the course', async () => {
    const [player, browser] = [new Player(), freshBrowser()]
    browser.storage.progress.set(second.id, { lessonId: second.id, passed: ['a'], total: 1, points: 30, pointsMax: 30 })
    await browser.open(player.launch())
    expect(inMoodle(player)).toEqual([37.5, false])
  })
})

it('[K11] a partial score that was earned with guards is the same in another browser', async () => {
  const [player, browser] = [new Player(), freshBrowser()]
  const lessons = [{ ...second, guardCount: 1 }]
  browser.storage.progress.set(second.id, {
    lessonId: second.id,
    passed: ['a', 'b'],
    total: 5,
    points: 20,
    pointsMax: 30,
    scoring: 'guards',
  })
  await browser.open(player.launch(), { lessons })
  expect((await freshBrowser().open(player.launch(), { lessons })).progress()[second.id]?.points).toBe(20)
})

describe('[K12] when a SCORM platform does not get a result', () => {
  it.each([
    ['down', 'The platform cannot be reached'],
    ['refusing', 'The platform reported “General Exception”'],
  ] as const)('the page says so, retries, and says when it has arrived (%s)', async (network, reason) => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch())
    await page.earn(first)
    player.network = network
    await page.earn(second)
    await page.earn(third)
    await page.wait(5000)
    expect(page.says()).toContain(`did not receive your latest result. ${reason}`)
    expect(inMoodle(player)).toEqual([12.5, false])
    player.network = 'up'
    await page.wait(60_000)
    await page.edit(first, 'later')
    await page.wait(10_000)
    expect(page.says()).toBe(
      'Your results have now reached your learning platform. Your score is 100 out of 100 for the course.',
    )
    expect(inMoodle(player)).toEqual([100, true])
    expect(player.scores).toEqual(player.scores.toSorted((a, b) => a - b))
  })

  it('the learner can retry at once, also for edits', async () => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch())
    player.network = 'down'
    await page.edit(first, `${STARTER}mine = 1\n`)
    await page.wait(10_000)
    expect(page.says()).toContain('did not receive your latest work')
    player.network = 'up'
    page.platform.getState().problem!.retry!()
    await idle()
    expect(Object.values(await (await freshBrowser().open(player.launch())).files(first))).toEqual([
      `${STARTER}mine = 1\n`,
    ])
  })

  it('because the session has ended, the page says so, and the next visit delivers it', async () => {
    const [player, browser] = [new Player(), freshBrowser()]
    const page = await browser.open(player.launch())
    // scorm-again goes on storing after LMSFinish. After a reset it answers as Moodle does then: error 301.
    player.api.reset()
    await page.earn(first)
    expect(page.says()).toMatch(/did not receive your latest result. Your platform session has ended/)
    await browser.open(player.launch())
    expect(inMoodle(player)).toEqual([12.5, false])
  })

  it('because its window was closed, the page does not retry', async () => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch())
    player.isOpen = false
    await page.earn(first)
    expect(page.platform.getState().problem).toEqual({
      missing: 'result',
      reason: expect.stringContaining('window has been closed'),
      retry: null,
    })
  })

  it.each(['browse', 'review'])('because of the mode %s, the page says so', async (mode) => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch({ 'cmi.core.lesson_mode': mode }))
    await page.earn(first)
    await page.edit(first, 'mine')
    await page.wait(10_000)
    expect([player.commits, page.says()]).toEqual([0, expect.stringContaining('records nothing in this session')])
  })

  it('because it has opened another lesson, the page says so, and that lesson’s own launch delivers it', async () => {
    const [ofFirst, ofSecond, browser] = [new Player(), new Player(), freshBrowser()]
    const page = await browser.open(ofFirst.launch(), { only: first.id })
    await page.earn(second)
    expect(page.says(second.id)).toContain(
      'has not received this lesson’s result. This window sends results only for “first”',
    )
    await browser.open(ofSecond.launch(), { only: second.id })
    expect([inMoodle(ofFirst), inMoodle(ofSecond)]).toEqual([
      [0, false],
      [100, true],
    ])
  })
})
