import { describe, expect, it, vi } from 'vitest'
import type { LessonCard } from '../../../src/contract/lesson.ts'
import { LinkError, readLink } from '../../../src/contract/link-encoding.ts'
import type { RecordRequest } from '../../../src/contract/recording.ts'
import { unfinishedOf } from '../../../src/page/course/stores/unfinished.ts'
import { LOG } from '../../../src/page/incidents/stores/invitation.ts'
import { countIncidents, keepPostMortem, readPostMortems } from '../../../src/page/incidents/stores/log.ts'
import { writePostMortemFiles } from '../../../src/page/incidents/stores/markdown.ts'
import { findProject } from '../../../src/page/incidents/stores/projects.ts'
import { RELEASE } from '../../../src/page/incidents/stores/response.ts'
import { listDoneSteps } from '../../../src/page/incidents/stores/steps.ts'
import { createDailyChoice } from '../../../src/page/incidents/today.ts'
import { openDebugSession } from '../../../src/page/panels/debugger/stores/debug-session.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import type { PathName } from '../../../src/page/shared/stores/settings.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { fakeBrowser, settle } from '../fakes.ts'
import { card, fakeIncidents, FILE, milestone, OWN, passOf, RELEASED, REPAIRED, TRIGGER } from './fake-incidents.ts'

async function onCall() {
  const world = fakeIncidents()
  const first = await world.tab(passOf(OWN))
  return { ...world, ...first, ...(await first.takeCall()) }
}

async function closed() {
  const call = await onCall()
  await call.state().rollBack()
  call.edit(REPAIRED)
  await call.state().deploy()
  call.state().accuse(1)
  call.state().writeTests('def test_it(lab): "```"')
  await call.state().close()
  return { ...call, postMortem: call.state().postMortem! }
}

describe('[IP1] an incident in the lab', () => {
  it('has the release in its editor and in its run, and no checks or solution', async () => {
    const { stores } = await onCall()
    expect([stores.workspace.getState().files[FILE], stores.run.getState().began?.files[FILE]]).toEqual([
      RELEASED,
      RELEASED,
    ])
    expect([stores.lesson.checks, stores.lesson.solution]).toEqual([{}, {}])
  })

  it('leaves the learner’s project and progress as they are, and no draft behind', async () => {
    const { browser, stores } = await closed()
    await stores.dispose()
    expect([...browser.drafts.stored.keys()]).toEqual([])
    expect([...browser.progress.values()]).toMatchObject([passOf(OWN)])
  })
})

it('[IP10] the panels get the trigger only once the incident is closed, but a link always has it', async () => {
  const { state, stores, runtime, edit } = await onCall()
  const replayed = () => {
    runtime.last().emit({ kind: 'command', process: '', ...TRIGGER })
    return stores.run.getState().events.map(({ kind }) => kind)
  }
  expect(replayed()).toEqual(['note'])
  expect(readLink((await stores.share()).replace('/run/', '')).commands).toEqual([TRIGGER])
  edit(REPAIRED)
  await state().deploy()
  expect(replayed()).toEqual(['note'])
  await state().close()
  await state().show(RELEASE)
  expect(replayed()).toEqual(['command'])
})

it('[IP10] the debugger replays an open incident with its trigger', async () => {
  const { runtime, ports, takeCall } = await fakeIncidents().tab(passOf(OWN))
  const { promise: recorded, resolve } = Promise.withResolvers<RecordRequest>()
  runtime.record = async (request) => (resolve(request), null)
  const { stores } = await takeCall()
  const injected = { kind: 'command', process: '', ...TRIGGER } as const
  const printed = { kind: 'stdout', process: 'orders', t: 2, text: 'sold' } as const
  runtime.last().emit(injected, printed)
  openDebugSession(stores, { kind: 'run' }, 1)
  const log = [injected, printed].map((event, seq) => ({ ...event, seq }))
  expect(await recorded).toMatchObject({
    run: { commands: [TRIGGER] },
    hash: await (await ports.links()).hashLog(log, 2),
  })
})

describe('[IP2] the response', () => {
  it('a rollback stops the harm, and the panels keep the evidence', async () => {
    const { state, stores } = await onCall()
    await state().rollBack()
    expect(listDoneSteps(state().open)).toEqual(['stop'])
    expect([state().shown, stores.run.getState().began?.files[FILE], state().undeployed]).toEqual([
      RELEASE,
      RELEASED,
      [],
    ])
  })

  it('an edit reaches the lab only when it is deployed', async () => {
    const { state, stores, edit, timers } = await onCall()
    edit(REPAIRED)
    timers.pass(1000)
    await settle()
    expect([state().undeployed, stores.run.getState().began?.files[FILE]]).toEqual([[FILE], RELEASED])
    await state().deploy()
    expect([state().undeployed, stores.run.getState().began?.files[FILE]]).toEqual([[], REPAIRED])
    expect(listDoneSteps(state().open)).toEqual(['stop', 'repair'])
    expect(await state().runTests()).toMatchObject({ release: { passed: [] }, deployed: { passed: ['it'] } })
  })

  it('a deployment that does not help brings a new complaint', async () => {
    const { state, edit } = await onCall()
    edit('sell()\n')
    await state().deploy()
    expect([listDoneSteps(state().open), state().open.deployments[0]!.outcome.symptom?.id]).toEqual([[], 'o1'])
  })

  it('deploys only Python', async () => {
    const { state, edit } = await onCall()
    edit('services: {}', 'compose.yaml')
    await state().deploy()
    expect([state().open.deployments, state().notice]).toEqual([
      [],
      expect.stringContaining('Not deployed: compose.yaml'),
    ])
  })

  it('counts a double click once, and a failure of the lab not at all', async () => {
    const { state, fake } = await onCall()
    fake.playing = () => Promise.reject(new Error('No memory.'))
    await state().rollBack()
    expect(state()).toMatchObject({
      open: { deployments: [] },
      busy: null,
      notice: expect.stringContaining('No memory.'),
    })
    fake.playing = async () => {}
    await Promise.all([state().rollBack(), state().rollBack()])
    expect(state().open.deployments).toHaveLength(1)
  })

  it('hands in every deployment and the hints that were read, but not the untouched template', async () => {
    const { state, edit, seen } = await onCall()
    for (let i = 0; i < 3; i++) state().takeHint()
    await state().rollBack()
    edit(REPAIRED)
    await state().deploy()
    await state().close()
    await state().close()
    expect(seen.marked).toMatchObject([
      { deployments: [{ [FILE]: OWN }, { [FILE]: REPAIRED }], accused: null, tests: '', hints: 2 },
    ])
    expect(state().postMortem!.isResolved).toBe(false)
  })
})

describe('[IP3] an open incident', () => {
  async function halfDone() {
    const call = await onCall()
    await call.state().rollBack()
    call.state().accuse(1)
    call.edit(REPAIRED)
    return call
  }
  const HALF_DONE = { open: { accused: 1, deployments: [{ isRollback: true }] }, undeployed: [FILE] }

  it('survives a crash of the tab, and a later pass', async () => {
    const { end, tab, seen } = await halfDone()
    end()
    const { state, stores } = await (await tab(passOf('other()\nsell()\n', { points: 2 }))).takeCall()
    expect(state()).toMatchObject(HALF_DONE)
    expect([stores.workspace.getState().files[FILE], stores.lab.run.files[FILE], seen.draws.length]).toEqual([
      REPAIRED,
      OWN,
      1,
    ])
  })

  it('[U114] is unfinished until it is closed', async () => {
    const { app, state } = await halfDone()
    const listed = async () => {
      await unfinishedOf(app).getState().refresh()
      return unfinishedOf(app).getState().practice
    }
    expect(await listed()).toEqual([{ kind: 'incident', lessonId: milestone.id }])
    await state().close()
    expect(await listed()).toEqual([])
  })

  it('belongs to one tab at a time', async () => {
    const first = await halfDone()
    const second = await (await first.tab()).takeCall()
    second.state().accuse(0)
    first.state().takeHint()
    expect([second.state().isElsewhere, first.records.open()?.accused]).toEqual([true, 1])
    await second.stores.autosave.takeOver()
    await settle()
    expect([first.state().isElsewhere, second.state().isElsewhere, second.state().open.hints]).toEqual([true, false, 1])
  })

  it('is not brought back by a tab that missed its end', async () => {
    const { state, incidents, records } = await halfDone()
    incidents.abandon(state().open)
    state().takeHint()
    expect([records.open(), state().isElsewhere]).toEqual([undefined, true])
  })

  it('is in a backup with its edits, and gives way to its post-mortem', async () => {
    const here = await halfDone()
    const backup = await here.app.saveProgress()
    const there = await fakeIncidents().tab()
    expect((await there.app.loadProgress(backup)).openIncident).toBe('restored')
    const { state, stores } = await there.takeCall()
    expect(state()).toMatchObject(HALF_DONE)
    state().takeHint()
    expect((await there.app.loadProgress(backup)).openIncident).toBe('kept')
    await state().close()
    await stores.dispose()
    expect((await there.app.loadProgress(backup)).openIncident).toBeNull()
    expect((await here.app.loadProgress(await there.app.saveProgress())).postMortems).toBe(1)
    expect([here.records.open(), here.records.log().length]).toEqual([undefined, 1])
  })
})

describe('[IP9] with full storage', () => {
  it.each([
    ['post-mortem', (name: string) => name.startsWith('post-mortem:')],
    ['line in the log', (name: string) => name === LOG],
  ])('an incident stays open until its %s is stored', async (_, refuses) => {
    const { state, edit, fake, end, tab, records } = await onCall()
    edit(REPAIRED)
    await state().deploy()
    fake.refuses = refuses
    await state().close()
    expect(state()).toMatchObject({
      postMortem: null,
      isElsewhere: false,
      notice: expect.stringContaining('still open'),
    })
    expect([records.log(), records.postMortem(state().open.id)]).toEqual([[], undefined])
    end()

    const reloaded = await tab()
    expect(reloaded.records.open()).toEqual(state().open)
    fake.refuses = () => false
    await (await reloaded.takeCall()).state().close()
    const later = (await tab()).records
    expect([later.open(), later.log().length, later.postMortem(state().open.id)?.repair.length]).toEqual([
      undefined,
      1,
      1,
    ])
  })

  it('a post-mortem does without its replay if only that does not fit', async () => {
    const { state, fake, tab } = await onCall()
    fake.refuses = (_, text) => text.includes('/run/')
    await state().close()
    expect(state()).toMatchObject({ postMortem: { replay: '' }, notice: expect.stringContaining('no room') })
    expect([state().postMortem]).toMatchObject(readPostMortems((await tab()).ports.activity))
  })

  it('no incident begins, and the solution does not count as seen', async () => {
    const { tab, fake } = fakeIncidents()
    const { app, incidents, project, prepare, records } = await tab()
    const noted = vi.spyOn(app.progress.getState(), 'noteSolutionUsed')
    const prepared = await prepare()
    fake.refuses = (_, text) => text !== 'null'
    expect(() => incidents.begin(project(), prepared)).toThrow('storage for this site is full')
    expect([records.open(), noted.mock.calls]).toEqual([undefined, []])
    fake.refuses = () => false
    expect(incidents.begin(project(), prepared)).toEqual((await tab()).records.open())
  })
})

describe('[IP4] the next incident', () => {
  it('is kept until it is begun, and only for the same files', async () => {
    const { tab, seen } = fakeIncidents()
    await (await tab(passOf(OWN))).prepare()
    const { prepare, incidents, project } = await tab()
    expect((await prepare()).incident.id).toBe('mistake-1')
    await incidents.prepare({ ...project(), files: { [FILE]: `${OWN}more()\n` } }, new AbortController().signal)
    expect(seen.draws).toHaveLength(2)
  })

  it('needs no lab once it is stored', async () => {
    const { tab, seen } = fakeIncidents()
    await (await tab(passOf(OWN))).prepare()
    await (await tab()).prepare()
    expect(seen.labs).toBe(1)
  })

  it('avoids the causes that the learner has met', async () => {
    const { prepare, seen } = await closed()
    expect([(await prepare()).incident.id, seen.draws[1]]).toEqual(['mistake-2', ['mistake-1', 'lost-lock']])
  })

  it('says so if the lab finds none', async () => {
    const { tab, fake } = fakeIncidents()
    fake.findsOne = false
    await expect((await tab(passOf(OWN))).prepare()).rejects.toThrow('found no mistake')
  })
})

describe('[IP5] a post-mortem', () => {
  it('has the guilty change and the repair, and is in the log', async () => {
    const { postMortem, records, ports } = await closed()
    const changed = ([file]: typeof postMortem.repair) =>
      file!.lines.flatMap(({ sign, text }) => (sign === ' ' ? [] : sign + text))
    expect([changed(postMortem.change.diff), changed(postMortem.repair)]).toEqual([
      ['-lock()', '+pass'],
      ['-pass', '+lock()'],
    ])
    expect([postMortem, undefined]).toMatchObject([records.postMortem(postMortem.id)!, records.open()])
    expect(countIncidents(ports.activity)).toEqual({ closed: 1, resolved: 1 })
  })

  it('becomes Markdown with a chart, in which quoted text stays text', async () => {
    const { postMortem } = await closed()
    const written = { ...postMortem, words: { summary: 'I read the trace.', prevention: '' } }
    const [text, chart] = Object.values(writePostMortemFiles(written, (path) => `https://site/#${path}`))
    for (const part of [
      '> \\<b>My\\</b> order `o<1>`',
      '## How I found it\n\nI read the trace.',
      '````python',
      '-pass\n+lock()',
    ])
      expect(text).toContain(part)
    expect(text).toContain('[Replay the incident](https://site/#/run/')
    expect(text).not.toContain('What will prevent')
    expect(chart).toMatch(/Release: 1 of 2 customers hurt.*Rollback: All 2 .*Repair 1: All 2 /s)
  })

  it('has no replay if that is too long for a link, but waits for one after any other failure', async () => {
    const { state, fake } = await onCall()
    const writeLink = vi.fn().mockThrowOnce(new Error('No network.')).mockThrowOnce(new LinkError('Too long.', ''))
    fake.links = { writeLink }
    await state().close()
    expect(state()).toMatchObject({ postMortem: null, notice: expect.stringContaining('No network.') })
    await state().close()
    expect(state()).toMatchObject({ postMortem: { replay: '' }, notice: '' })
  })

  it('keeps its replay while it is among the latest 25', async () => {
    const { postMortem, ports } = await closed()
    for (let i = 1; i <= 26; i++)
      keepPostMortem(ports.activity, { ...postMortem, id: `n${i}`, ended: postMortem.ended + i })
    expect(readPostMortems(ports.activity).map(({ replay }) => replay !== '')).toEqual([
      ...Array(25).fill(true),
      false,
      false,
    ])
  })

  it('gains only missing words from a backup, and no link that leads elsewhere', async () => {
    const { postMortem, records, app, stores } = await closed()
    await stores.dispose()
    records.write({ ...postMortem, words: { summary: 'old', prevention: 'theirs' } })
    const backup = await app.saveProgress()
    records.write({ ...postMortem, words: { summary: 'mine', prevention: '' } })
    await app.loadProgress(backup)
    expect(records.postMortem(postMortem.id)!.words).toEqual({ summary: 'mine', prevention: 'theirs' })
    expect((await app.loadProgress(backup.replace('"/run/', '"//elsewhere/'))).damaged).toHaveLength(1)
  })
})

it('[IP6] a milestone leads to its defence, then to an incident, and then on', async () => {
  const { app, takeCall } = await fakeIncidents().tab(passOf(OWN))
  const defended = passOf(OWN, { defences: [{ at: 1, score: 0, challenges: 5 }] })
  const [defence, incident] = [`/defend/${milestone.id}`, `/incident/${milestone.id}`]
  expect([passOf(OWN), defended].map((pass) => app.followUp(milestone, pass).due?.path)).toEqual([defence, incident])
  expect(app.followUp(milestone, passOf(OWN, { aid: 'solution' }))).toEqual({
    offer: expect.objectContaining({ path: incident }),
  })
  await (await takeCall()).state().close()
  expect(app.followUp(milestone, defended).due).toBeUndefined()
})

describe('[IP7] the project', () => {
  it('is the model solution only if the site has that, and its use is then noted', async () => {
    expect(findProject({ ...milestone, hidesSolution: true }, undefined)).toBeNull()
    const { app, project, prepare, incidents } = await fakeIncidents().tab()
    const noted = vi.spyOn(app.progress.getState(), 'noteSolutionUsed')
    expect(project()).toMatchObject({ isModel: true, usesSolution: true, files: milestone.solution })
    const prepared = await prepare()
    expect(noted).not.toHaveBeenCalled()
    incidents.begin(project(), prepared)
    expect(noted).toHaveBeenCalledExactlyOnceWith(milestone.id)
  })

  const cards = ['a', 'two', 'b', 'three'].map((id, order): LessonCard => {
    const { hasIncidents: _, ...plain } = card
    return id.length === 1 ? { ...plain, id, order, isOnCall: true } : { ...card, id, order }
  })
  const pass = (lessonId: string, rest = {}): LessonProgress => passOf(OWN, { lessonId, ...rest })
  it.each<[string, PathName, LessonProgress[], boolean, string | null]>([
    ['a beginner gets the drill', 'on-call', [], false, null],
    ['the latest passed milestone', 'all', [pass('two'), pass('three')], true, 'three'],
    ['own files before a model', 'all', [pass('two'), pass('three', { work: undefined })], false, 'two'],
    ['never a milestone that lies ahead', 'all', [pass('a')], false, null],
    ['a model beside the path, once its lessons are passed', 'on-call', [pass('a')], false, 'two'],
    ['no model that the site withholds', 'on-call', [pass('a')], true, null],
  ])('of the day: %s', async (_, path, passes, isHidden, expected) => {
    const loadLesson = async () => ({ ...milestone, ...(isHidden && { hidesSolution: true as const }) })
    const app = createStores({ cards, loadLesson }, fakeBrowser().tab().ports)
    await app.progress.getState().merge(passes)
    expect(await app.storeOf(createDailyChoice)(path)).toBe(expected)
  })
})
