import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { Cmi5Session } from '../../../../src/page/school/platform/adapters/cmi5.ts'
import type { Session } from '../../../../src/page/school/platform/adapters/session.ts'
import { isComplete } from '../../../../src/page/shared/stores/progress/progress.ts'
import { FakeLrs, verbOf } from './fake-lrs.ts'
import { APP, freshBrowser, idle, LESSONS, noise, STARTER } from './learner.ts'
import { Player } from './player.ts'

const [first, second, third] = LESSONS
const changed = (line: number, value: string, text = STARTER) =>
  text.replace(`line_${line} = ${line}\n`, `line_${line} = ${value}\n`)
const cmi5 = (lrs: FakeLrs): Session =>
  new Cmi5Session(lrs.launch(), {
    fetch: lrs.fetch,
    visit: { read: () => null, write() {} },
    now: () => 0,
    newUuid: randomUUID,
  })

type Browser = ReturnType<typeof freshBrowser>
/** Opens the course, edits the first lesson, and leaves at once. */
async function visit(browser: Browser, session: Session, text: string): Promise<void> {
  const page = await browser.open(session)
  await page.edit(first, text)
  await page.close()
}

describe.each([
  [
    'SCORM',
    () => {
      const player = new Player()
      return () => player.launch()
    },
  ],
  [
    'cmi5',
    () => {
      const lrs = new FakeLrs()
      return () => cmi5(lrs)
    },
  ],
])('[K11] with %s', (_, platform) => {
  it('a fresh browser has the results and the files, up to the last edit before the page closed', async () => {
    const launch = platform()
    const page = await freshBrowser().open(launch())
    await page.earn(first)
    await page.earn(second, 7.5)
    await page.edit(first, changed(3, '"Grüße 🌍"'))
    await page.edit(first, 'new = True', 'orders/new.py')
    await page.close()
    const other = await freshBrowser().open(launch())
    expect(await other.files(first)).toEqual({ [APP]: changed(3, '"Grüße 🌍"'), 'orders/new.py': 'new = True' })
    expect([isComplete(other.progress()[first.id]), other.progress()[second.id]?.points]).toEqual([true, 7.5])
    expect(other.platform.getState().notes).toEqual([])
  })

  it('work goes back and forth without a conflict, and a reset travels too', async () => {
    const [launch, home, school] = [platform(), freshBrowser(), freshBrowser()]
    await visit(home, launch(), changed(3, 'home'))
    await visit(school, launch(), changed(3, 'school'))
    const page = await home.open(launch())
    expect([await page.files(first), page.platform.getState().notes]).toEqual([{ [APP]: changed(3, 'school') }, []])
    await page.edit(first, STARTER)
    await page.close()
    expect(await (await school.open(launch())).files(first)).toEqual({ [APP]: STARTER })
  })

  it.each([
    ['other lines are merged', 15, { [APP]: changed(15, 'school', changed(3, 'home')) }, 'were merged'],
    [
      'the same lines are both kept',
      3,
      { [APP]: changed(3, 'home'), [`${APP}.other-browser`]: changed(3, 'school') },
      'app.py.other-browser',
    ],
  ])('independent edits of %s', async (_case, line, files, note) => {
    const [launch, home, school] = [platform(), freshBrowser(), freshBrowser()]
    // These edits never reach this platform.
    await visit(home, platform()(), changed(3, 'home'))
    await visit(school, launch(), changed(line, 'school'))
    const page = await home.open(launch())
    expect([await page.files(first), page.platform.getState().notes]).toEqual([files, [expect.stringContaining(note)]])
    await page.close()
    const again = await school.open(launch())
    expect([await again.files(first), again.platform.getState().notes]).toEqual([files, []])
  })
})

describe('[K11] suspend_data', () => {
  async function filled(limit: Player['limit']) {
    const player = new Player()
    player.limit = limit
    const page = await freshBrowser().open(player.launch())
    for (const one of LESSONS) {
      await page.edit(one, noise(1500, one.id))
      await page.earn(one, 5)
    }
    return { player, page }
  }

  it.each(['standard', 'truncating'] as const)(
    'holds all results and the latest work, and both pages say what is missing (%s)',
    async (limit) => {
      const { player, page } = await filled(limit)
      expect(page.platform.getState()).toMatchObject({ problem: null, tooLarge: [first.id] })
      expect(page.saysOfFiles(first.id)).toContain('no room for your files in this lesson')
      expect(page.saysOfFiles()).toContain('Your files for “first” are only in this browser')
      const other = await freshBrowser().open(player.launch())
      expect(LESSONS.map(({ id }) => other.progress()[id]?.points)).toEqual([5, 5, 5])
      expect([await other.files(first), await other.files(third)]).toEqual([
        { [APP]: STARTER },
        { [APP]: noise(1500, third.id) },
      ])
      expect([other.saysOfFiles(first.id), other.saysOfFiles(third.id)]).toEqual([
        expect.stringContaining('but not your files'),
        '',
      ])
    },
  )

  it('holds more where the platform has a larger limit', async () => {
    const { player, page } = await filled('extended')
    expect(page.platform.getState().tooLarge).toEqual([])
    expect(await (await freshBrowser().open(player.launch())).files(first)).toEqual({ [APP]: noise(1500, first.id) })
  })

  it('that was cut off gives what is intact, and the learner is told', async () => {
    const { player } = await filled('extended')
    player.track['cmi.suspend_data'] = player.track['cmi.suspend_data']!.slice(0, 2500)
    const other = await freshBrowser().open(player.launch())
    expect([await other.files(third), await other.files(second)]).toEqual([
      { [APP]: noise(1500, third.id) },
      { [APP]: STARTER },
    ])
    expect(other.platform.getState().notes).toEqual([expect.stringContaining('cut off or damaged')])
  })

  it('from a window that was left open does not replace newer work', async () => {
    const [player, home] = [new Player(), freshBrowser()]
    await visit(home, player.launch(), changed(3, 'old'))
    const old = { ...player.track }
    await visit(home, player.launch(), changed(3, 'new'))
    player.track = old
    expect(await (await home.open(player.launch())).files(first)).toEqual({ [APP]: changed(3, 'new') })
  })

  it('from an earlier edition applies to the corrected starter, and edits that no longer fit are kept', async () => {
    const player = new Player()
    await visit(freshBrowser(), player.launch(), changed(3, 'mine', changed(15, 'also_mine')))
    const corrected = { ...first, start: { [APP]: `# A new first line\n${changed(3, 'corrected')}` } }
    const page = await freshBrowser().open(player.launch(), { lessons: [corrected] })
    expect(await page.files(corrected)).toEqual({
      [APP]: changed(15, 'also_mine', corrected.start[APP]),
      [`${APP}.rej`]: expect.stringContaining('line_3 = mine\n'),
    })
    expect(page.platform.getState().notes).toEqual([expect.stringContaining('app.py.rej')])
  })

  it('[D14] from an archived edition arrives whole, with the starter that it was written on', async () => {
    const player = new Player()
    await visit(freshBrowser(), player.launch(), changed(3, 'mine'))
    const corrected = { ...first, start: { [APP]: changed(3, 'corrected') } }
    const other = freshBrowser()
    const page = await other.open(player.launch(), { lessons: [corrected], earlier: [first] })
    expect(await page.files(corrected)).toEqual({ [APP]: changed(3, 'mine') })
    expect(other.storage.drafts.stored.get(first.id)?.start).toEqual(first.start)
    expect(page.platform.getState().notes).toEqual([])
  })

  describe('[D17] of a milestone keeps the files that its design rests on', () => {
    const DATABASE = 'orders/database.py'
    const withDatabase = (kind: string) => ({
      ...first,
      start: { ...first.start, [DATABASE]: kind },
      solution: { [APP]: 'model', [DATABASE]: 'model' },
      milestone: { earlier: [], model: {}, inherited: [] },
    })
    const [before, after] = [withDatabase('sqlite'), withDatabase('postgresql')]
    const { milestone: _, ...asStoredByVersion1 } = before

    it.each([
      ['an earlier edition', before, 'sqlite'],
      ['an earlier edition in version 1.0', asStoredByVersion1, 'sqlite'],
      ['the present edition', after, 'postgresql'],
    ])('if it was begun on %s', async (_name, begun, database) => {
      const player = new Player()
      const own = await freshBrowser().open(player.launch(), { lessons: [begun] })
      await own.edit(begun, changed(3, 'mine'))
      await own.close()
      const page = await freshBrowser().open(player.launch(), { lessons: [after], earlier: [before] })
      expect(await page.files(after)).toEqual({ [APP]: changed(3, 'mine'), [DATABASE]: database })
    })

    it('if it is first stored after the edition has changed', async () => {
      const [player, browser] = [new Player(), freshBrowser()]
      const own = await browser.open(new Player().launch(), { lessons: [before] })
      await own.edit(before, changed(3, 'mine'))
      await own.close()
      await (await browser.open(player.launch(), { lessons: [after], earlier: [before] })).close()
      const page = await freshBrowser().open(player.launch(), { lessons: [after], earlier: [before] })
      expect(await page.files(after)).toEqual({ [APP]: changed(3, 'mine'), [DATABASE]: 'sqlite' })
    })
  })

  it('keeps the learner’s variant of a lesson', async () => {
    const player = new Player()
    const variant = { ...first, start: { [APP]: changed(1, 'teapot') } }
    const page = await freshBrowser().open(player.launch(), { lessons: [variant], variants: [first, variant] })
    await page.edit(variant, changed(9, 'mine', variant.start[APP]))
    await page.close()
    const other = freshBrowser()
    await other.open(player.launch(), { variants: [first, variant] })
    expect(other.storage.drafts.stored.get(first.id)).toMatchObject({
      start: variant.start,
      edits: { [APP]: changed(9, 'mine', variant.start[APP]) },
    })
  })

  it('keeps its files and gains results in a browser that blocks storage', async () => {
    const [player, blocked] = [new Player(), freshBrowser()]
    await visit(freshBrowser(), player.launch(), changed(3, 'mine'))
    blocked.storage.drafts.failWith = new DOMException('', 'SecurityError')
    const page = await blocked.open(player.launch())
    await page.earn(second)
    expect(page.says()).toContain('The browser blocks storage')
    const other = await freshBrowser().open(player.launch())
    expect([await other.files(first), isComplete(other.progress()[second.id])]).toEqual([
      { [APP]: changed(3, 'mine') },
      true,
    ])
  })

  it('is not committed on every edit', async () => {
    const player = new Player()
    const page = await freshBrowser().open(player.launch())
    const before = player.commits
    for (const value of 'abc') await page.edit(first, changed(3, value))
    await page.wait(10_000)
    expect(player.commits - before).toBe(1)
  })
})

describe('[K11] [K12] a cmi5 platform', () => {
  it('whose state cannot be read still gets the result, and keeps the stored work', async () => {
    const lrs = new FakeLrs()
    await visit(freshBrowser(), cmi5(lrs), changed(3, 'mine'))
    lrs.isStateDown = true
    const page = await freshBrowser().open(cmi5(lrs), { only: first.id })
    await page.earn(first)
    expect([lrs.statements.map(verbOf).includes('passed'), page.says()]).toEqual([
      true,
      expect.stringContaining('status 503'),
    ])
    lrs.isStateDown = false
    await page.wait(60_000)
    expect([await page.files(first), page.platform.getState().problem, lrs.refused]).toEqual([
      { [APP]: changed(3, 'mine') },
      null,
      [],
    ])
  })

  it('gets the latest edits before the learner returns to it', async () => {
    const lrs = new FakeLrs()
    lrs.data['returnURL'] = 'https://lms.example/back'
    const page = await freshBrowser().open(cmi5(lrs))
    await page.edit(first, 'mine')
    page.platform.getState().leave!()
    await idle()
    expect([lrs.documents.size, page.visited]).toEqual([1, ['https://lms.example/back']])
  })
})
