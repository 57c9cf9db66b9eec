import { describe, expect, it, vi } from 'vitest'
import type { Answer, Challenge, Mark } from '../../../src/contract/defence.ts'
import type { SpareEngine } from '../../../src/contract/runtime.ts'
import type { DefenceState } from '../../../src/page/practice/defence/stores/defence.ts'
import { createDefences, type Defences } from '../../../src/page/practice/defence/stores/defences.ts'
import type { DefenceLab } from '../../../src/page/practice/defence/stores/lab.ts'
import { takeTurns } from '../../../src/page/practice/defence/stores/turns.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { createDailyReview } from '../../../src/page/practice/daily/stores/daily-review.ts'
import { inviteToDefence } from '../../../src/page/practice/defence/stores/invitation.ts'
import { unfinishedOf } from '../../../src/page/course/stores/unfinished.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const FILE = 'orders/main.py'
const APPROVE = { kind: 'approve' } as const
const SKIP = { kind: 'skip' } as const

const passOf = (source: string, rest: Partial<LessonProgress> = {}): LessonProgress => ({
  ...{ lessonId: lesson.id, passed: ['a'], total: 1, points: 1, pointsMax: 1, finished: 1 },
  work: { edits: { [FILE]: source }, version: '', sandbox: '', checks: [] },
  ...rest,
})

/** A browser whose lab draws up to `most` challenges. Approving earns a point. */
function world(most = 5) {
  const browser = fakeBrowser()
  const lab = { most, first: 0, hasRoom: true, drawing: async (_place: number) => {}, marking: async () => {} }
  const time = { day: 0, ms: 0 }
  const draws: { seed: string; practised: unknown; source: unknown }[] = []
  const openLab: Defences['openLab'] = async (_lesson, files) =>
    ({
      async *draw({ seed, count, practised }: Parameters<DefenceLab['draw']>[0]) {
        draws.push({ seed, practised, source: files[FILE] })
        for (let i = 0; i < Math.min(count, lab.most); i++) {
          await lab.drawing(i)
          yield { id: `${seed} ${(i + lab.first) % count}`, question: { kind: 'review' } } as Challenge
        }
      },
      async mark(_challenge: Challenge, { kind }: Answer): Promise<Mark> {
        await lab.marking()
        return { points: kind === 'approve' ? 1 : 0, reason: kind }
      },
    }) as unknown as DefenceLab

  let endLast = (): void => {}
  /** Reloads the page. */
  function tab(...passes: LessonProgress[]) {
    endLast()
    return otherTab(...passes)
  }

  async function otherTab(...passes: LessonProgress[]) {
    const { ports: plain, end } = browser.tab()
    endLast = end
    const write: typeof plain.activity.write = (name, value) =>
      (lab.hasRoom || value === null) && plain.activity.write(name, value)
    const now = () => new Date(2027, 0, 4 + time.day, 12).getTime() + time.ms++
    const ports = { ...plain, now, activity: { ...plain.activity, write } }
    const course = { cards: [lesson, { ...lesson, id: 'other' }], loadLesson: async () => lesson }
    const app = createStores(course, ports)
    await app.progress.getState().load()
    await app.progress.getState().merge(passes)
    const defences = createDefences(app, { ...ports, openLab })
    const daily = createDailyReview({ ...course, reviews: {} }, app.progress, ports)
    async function start(opening = defences.open(lesson.id)) {
      const { getState } = (await opening)!.store
      getState().work()
      await settle()
      if (getState().at < 0) getState().goOn()
      return getState
    }
    const progress = () => app.progress.getState().byLesson[lesson.id]!
    return { app, defences, daily, start, progress, plan: () => daily.plan(async () => true) }
  }
  return { browser, lab, time, draws, tab, otherTab }
}

async function answerAll(state: () => DefenceState, ...answers: Answer[]): Promise<void> {
  for (const answer of answers) {
    state().answer(answer)
    await settle()
    state().goOn()
  }
  await settle()
}

const never = () => new Promise<void>(() => {})

describe('[DF10] a defence in the page', () => {
  it('needs Python that has passed', async () => {
    const { tab } = world()
    expect(await (await tab()).defences.open(lesson.id)).toBeNull()
    const work = { ...passOf('').work!, edits: { 'compose.yaml': '', [FILE]: null } }
    expect(await (await tab(passOf('', { work }))).defences.open(lesson.id)).toBeNull()
  })

  it('is not offered after a pass with the model solution', async () => {
    const borrowed = passOf('model', { aid: 'solution' })
    expect(await (await world().tab(borrowed)).defences.open(lesson.id)).toBeNull()
    expect(inviteToDefence({ ...lesson, milestone: { earlier: [], model: {}, inherited: [] } }, borrowed)).toEqual({})
  })

  it('records nothing if the code is too short', async () => {
    const { start, progress } = await world(0).tab(passOf('mine'))
    expect((await start())().total).toBe(0)
    expect(progress().defences).toBeUndefined()
  })

  it('[DF16] records its score, out of the challenges that there were', async () => {
    const { start, progress } = await world(3).tab(passOf('mine'))
    await answerAll(await start(), APPROVE, SKIP, APPROVE)
    expect(progress().defences).toMatchObject([{ score: 2, challenges: 3 }])
  })

  it('[DF11] has a fresh seed each time, and avoids what was answered', async () => {
    const { tab, draws } = world(2)
    const { start } = await tab(passOf('mine'))
    await answerAll(await start(), SKIP, SKIP)
    await start()
    const { seed } = draws[0]!
    expect(draws[1]).toEqual({
      seed: expect.not.stringMatching(`^${seed}$`),
      practised: [`${seed} 0`, `${seed} 1`],
      source: 'mine',
    })
  })

  it('[DF11] asks the first challenge while the others are drawn', async () => {
    const { tab, lab } = world()
    lab.drawing = async (place) => (place === 0 ? undefined : never())
    const state = await (await tab(passOf('mine'))).start()
    await answerAll(state, APPROVE)
    expect(state()).toMatchObject({ at: 1, total: 5, marks: [{ points: 1 }], challenges: { length: 1 } })
  })
})

describe('[DF15] after a reload, a defence', () => {
  it('goes on with the same files, challenges, prediction and draft', async () => {
    const { tab, lab, draws } = world()
    lab.drawing = async (place) => (place < 2 ? undefined : never())
    const before = await (await tab(passOf('mine'))).start()
    await answerAll(before, APPROVE)
    const draft = { kind: 'bug' as const, prediction: 2, proof: [{ do: 'wait' as const, seconds: 1 }] }
    before().predict(2)
    before().keepDraft(draft)

    lab.drawing = async () => {}
    const after = await (await tab(passOf('passed again'))).start()
    after().predict(3)
    expect(after()).toMatchObject({ at: 1, prediction: 2, draft, marks: [{ points: 1 }] })
    expect(after().challenges.map(({ id }) => id)).toEqual([0, 1, 2, 3, 4].map((i) => `${draws[0]!.seed} ${i}`))
    expect(draws[1]).toEqual(draws[0])
  })

  it('asks nothing twice if a new release draws in another order', async () => {
    const { tab, lab, draws } = world()
    lab.drawing = async (place) => (place < 2 ? undefined : never())
    await (await tab(passOf('mine'))).start()
    Object.assign(lab, { first: 3, drawing: async () => {} })
    const after = await (await tab()).start()
    expect(after().challenges.map(({ id }) => id)).toEqual([0, 1, 4, 3, 2].map((i) => `${draws[0]!.seed} ${i}`))
  })

  it('marks the answer that was given, and takes no other', async () => {
    const { tab, lab } = world()
    lab.marking = never
    ;(await (await tab(passOf('mine'))).start())().answer(SKIP)
    lab.marking = async () => {}
    const after = await (await tab()).start()
    after().answer(APPROVE)
    await settle()
    expect(after()).toMatchObject({ at: 0, answers: [SKIP], marks: [{ points: 0 }] })
  })

  it('is recorded once, as soon as its last mark is known', async () => {
    const { tab } = world(1)
    const first = await tab(passOf('mine'))
    ;(await first.start())().answer(APPROVE)
    await settle()
    expect(first.progress().defences).toHaveLength(1)
    const second = await tab()
    const after = await second.start()
    expect(after().marks).toHaveLength(1)
    after().goOn()
    await settle()
    expect(second.progress().defences).toEqual(first.progress().defences)
    expect((await second.start())().marks).toEqual([])
  })

  it('does not fall back to an earlier state if the storage was full', async () => {
    const { tab, lab } = world()
    const before = await (await tab(passOf('mine'))).start()
    lab.hasRoom = false
    await answerAll(before, SKIP)
    expect(before()).toMatchObject({ keeping: 'refused', at: 1 })
    expect((await (await tab()).start())().seed).not.toBe(before().seed)
  })
})

describe('[DF15] [DF31] a second tab', () => {
  it('waits, and goes on with the answers and the draft of the first when it takes over', async () => {
    const { tab, otherTab } = world()
    const first = await (await tab(passOf('mine'))).start()
    const second = await (await otherTab()).start()
    await answerAll(second, SKIP)
    await answerAll(first, APPROVE)
    first().keepDraft(SKIP)
    expect([first().keeping, second().keeping, second().answers]).toEqual(['kept', 'elsewhere', []])
    second().takeOver()
    expect(first().keeping).toBe('elsewhere')
    expect(second()).toMatchObject({ keeping: 'kept', at: 1, answers: [APPROVE], draft: SKIP })
  })

  it('that was opened before the first challenge gets the same defence once the first tab leaves', async () => {
    const { tab, otherTab } = world()
    const first = (await (await tab(passOf('mine'))).defences.open(lesson.id))!.store.getState
    first().work()
    const second = await (await otherTab()).start()
    first().goOn()
    await answerAll(first, APPROVE)
    first().pause()
    expect(second()).toMatchObject({ keeping: 'kept', seed: first().seed, answers: [APPROVE] })
  })

  it('cannot answer again what was answered while it was frozen', async () => {
    const { tab } = world()
    const frozen = await (await tab(passOf('mine'))).start()
    await answerAll(await (await tab()).start(), SKIP)
    frozen().answer(APPROVE)
    expect(frozen()).toMatchObject({ at: 1, answers: [SKIP] })
  })

  it('cannot answer a defence that the first has finished', async () => {
    const { tab, otherTab } = world(1)
    const { start, progress } = await tab(passOf('mine'))
    const first = await start()
    const second = await (await otherTab()).start()
    await answerAll(first, SKIP)
    await answerAll(second, APPROVE)
    expect([second().keeping, second().answers]).toEqual(['outdated', []])
    expect(progress().defences).toMatchObject([{ score: 0 }])
  })
})

it('[DF15] a failure of the lab costs nothing if it passes, and does not shorten the defence if it stays', async () => {
  const { tab, lab } = world()
  const fail = () => Promise.reject(new Error('out of memory'))
  lab.drawing = async (place) => (place === 0 ? undefined : fail())
  lab.marking = fail
  const { start, progress } = await tab(passOf('mine'))
  const state = await start()
  await answerAll(state, APPROVE)
  expect(state()).toMatchObject({ at: 0, problems: { drawing: 'out of memory', marking: 'out of memory' } })
  lab.marking = async () => {}
  state().work()
  await settle()
  state().giveUp()
  await settle()
  expect(progress().defences).toMatchObject([{ score: 1, challenges: 5 }])
})

it('[DF11] drawing waits while the learner waits for the lab, and ends when they leave', async () => {
  const exec = vi.fn<SpareEngine['exec']>()
  const { urgently, patient } = takeTurns({ exec, check: vi.fn<SpareEngine['check']>() })
  const leaving = new AbortController()
  const draw = () => patient(leaving.signal).exec({} as never, () => {})
  const move = Promise.withResolvers<void>()
  const moving = urgently(() => move.promise)
  const drawing = draw()
  await settle()
  expect(exec).not.toHaveBeenCalled()
  move.reject(new Error('no lab'))
  await expect(moving).rejects.toThrow('no lab')
  await drawing
  leaving.abort()
  await expect(draw()).rejects.toThrow('aborted')
  expect(exec).toHaveBeenCalledOnce()
})

describe('[DF17] the daily review', () => {
  it('has one challenge a day, from each passed lesson in turn, and records no defence', async () => {
    const { tab, time } = world()
    const { plan, daily, defences, start, progress } = await tab(passOf('a'), passOf('b', { lessonId: 'other' }))
    const lessons: string[] = []
    for (; time.day < 3; time.day++) {
      const { today } = await plan()
      expect(today).toMatchObject([{ kind: 'own' }])
      lessons.push(today[0]!.lessonId)
      await answerAll(await start(defences.openDaily(today[0]!)), SKIP)
      expect(await plan()).toEqual({ today: [], more: [], postponed: 0, done: 1, next: null })
      expect(await daily.summarise(async () => true)).toMatchObject({ reviewed: 1, missed: today, ahead: [] })
    }
    expect(lessons.map((id) => id === lessons[0])).toEqual([true, false, true])
    expect(progress().defences).toBeUndefined()
  })

  it.each(['', ' Mon Jan 04 2027'])('[DF32] keeps a draft past midnight, under the topic “ID%s”', async (date) => {
    const { browser, tab, time } = world()
    const first = await tab(passOf('a'))
    const item = (await first.plan()).today[0]!
    ;(await first.start(first.defences.openDaily(item)))().keepDraft(APPROVE)
    const stored = JSON.parse(browser.sittings.get('daily-challenge')!) as object
    browser.sittings.set('daily-challenge', JSON.stringify({ ...stored, topic: lesson.id + date, tab: 'earlier' }))
    time.day = 1
    const { start, defences } = await tab()
    expect((await start(defences.openDaily(item)))().draft).toEqual(APPROVE)
  })

  it('leaves out the model solution', async () => {
    expect((await (await world().tab(passOf('a', { aid: 'solution' }))).plan()).today).toEqual([])
  })

  it('leaves out code that was too short, until other code passes', async () => {
    const { tab } = world(0)
    const { plan, defences, start } = await tab(passOf('a'))
    await start(defences.openDaily((await plan()).today[0]!))
    await settle()
    expect(await plan()).toMatchObject({ today: [], done: 0 })
    expect((await (await tab(passOf('longer'))).plan()).today).toHaveLength(1)
  })
})

it('[U114] a defence is unfinished from its first challenge until its score is shown', async () => {
  const { app, start } = await world(2).tab(passOf('mine'))
  const listed = async () => {
    await unfinishedOf(app).getState().refresh()
    return unfinishedOf(app).getState().practice
  }
  expect(await listed()).toEqual([])
  const state = await start()
  await answerAll(state, APPROVE)
  expect(await listed()).toEqual([{ kind: 'defence', lessonId: lesson.id }])
  await answerAll(state, APPROVE)
  expect(await listed()).toEqual([])
})

it('[DF18] a milestone leads to its defence, until one is finished', () => {
  const milestone = { ...lesson, milestone: { earlier: [], model: {}, inherited: [] } }
  expect(inviteToDefence(milestone, passOf('')).due?.path).toBe(`/defend/${lesson.id}`)
  expect(inviteToDefence(milestone, passOf('', { defences: [{ at: 1, score: 0, challenges: 5 }] })).due).toBeUndefined()
  expect(inviteToDefence(lesson, passOf('')).due).toBeUndefined()
  expect(inviteToDefence(lesson, passOf('')).offer?.path).toBe(`/defend/${lesson.id}`)
})
