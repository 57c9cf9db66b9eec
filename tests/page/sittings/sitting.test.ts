import { expect, it, vi } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { CLUSTER_QUIZ, GROWN_QUIZ, quiz } from '../../course/sitting/quiz.ts'
import { begun, candidate, lesson, REAL_TIME } from './candidate.ts'
import { settle } from '../fakes.ts'

it('[Z4] runs in real time, brings mails and deployments, and deploys edits only on request', async () => {
  const {
    first: { pass, state, workspace, run, runtime },
  } = await begun()
  expect(runtime.last().request.forwardOnly).toBe(true)
  expect(workspace.getState().files['outside/task_1.py']).toBeUndefined()
  workspace.getState().edit('shop/hello.txt', 'aa\n')
  workspace.getState().edit('outside/main.py', '')
  pass(170)
  expect(
    state()
      .mails.map(({ from }) => from)
      .sort(),
  ).toEqual(['Deployments', 'Support', 'Support'])
  expect(workspace.getState().files['shop/news.txt']).toBe('new\n')
  expect([runtime.last().commands, state().undeployed.toSorted()]).toEqual([[], ['outside/main.py', 'shop/hello.txt']])
  await run.getState().applyEdits()
  expect(state().record.commands.map(({ command }) => command)).toEqual([
    { type: 'restart', process: 'shop', files: { 'shop/hello.txt': 'aa\n' } },
  ])
  expect(state()).toMatchObject({
    undeployed: ['outside/main.py'],
    notice: expect.stringContaining('Not deployed: outside/main.py') as string,
  })
})

it('[U39] lists what each deployment changed, and again after the tab was killed', async () => {
  const { first, tab } = await begun()
  first.pass(170)
  for (const text of ['one\n', 'two\n']) {
    first.workspace.getState().edit('shop/news.txt', text)
    await first.run.getState().applyEdits()
  }
  first.run.getState().send({ type: 'restart', process: 'shop' })
  first.pass(1)
  const summary = ({ deployments }: ReturnType<typeof first.state>) =>
    deployments.map(({ isOwn, services, changes }) => [isOwn, services, changes])
  const expected = [
    [true, ['shop'], [{ path: 'shop/news.txt', before: 'one\n', after: 'two\n' }]],
    [true, ['shop'], [{ path: 'shop/news.txt', before: 'new\n', after: 'one\n' }]],
    [false, ['shop'], [{ path: 'shop/news.txt', before: lesson.start['shop/news.txt'] ?? null, after: 'new\n' }]],
  ]
  expect(summary(first.state())).toEqual(expected)
  first.kill()
  const second = await tab()
  second.arrive()
  const { mails, deployments } = second.state()
  expect(summary(second.state())).toEqual(expected)
  expect(mails.flatMap(({ deployment }) => deployment ?? [])).toEqual([deployments.at(-1)!.seq])
})

it('[Z4] [Z2] nothing else in the page stops the clock, or reaches the witness', async () => {
  const {
    first: { run, runtime, state },
  } = await begun()
  const { togglePause, setPace, stop, start, send } = run.getState()
  togglePause()
  setPace({ mode: 'paused' })
  await Promise.all([stop(), start()])
  expect(send({ type: 'crash', process: 'outside' })).toBe(false)
  expect([runtime.runs.length, runtime.last().stopped, runtime.last().paces.at(-1), runtime.last().commands]).toEqual([
    1,
    false,
    REAL_TIME,
    [],
  ])
  expect(state().notice).toContain('not part of your platform')
})

it('[Z4] a pause ends when its time is used up', async () => {
  const {
    first: { pass, state, run, arrive },
  } = await begun()
  pass(10)
  state().pause()
  pass(59)
  expect(state()).toMatchObject({ phase: 'paused', pauseLeft: 1, now: 10 * SECOND })
  expect(run.getState().send({ type: 'crash', process: 'shop' })).toBe(false)
  pass(2)
  arrive()
  state().pause()
  expect(state()).toMatchObject({ phase: 'running', pauseLeft: 0 })
})

it('[Z4] goes on after a killed tab with all commands and edits; time beyond the pause has passed', async () => {
  const { first, tab, away } = await begun()
  first.pass(30)
  first.run.getState().send({ type: 'crash', process: 'shop' })
  first.workspace.getState().edit('shop/hi.txt', 'typed\n')
  first.kill()
  away(45)
  const second = await tab()
  expect(second.arrive()).toBe(30)
  expect(second.runtime.last().request.commands).toContainEqual(
    expect.objectContaining({ step: 7, command: { type: 'crash', process: 'shop' } }),
  )
  expect([
    second.state().pauseLeft,
    second.state().record.commands.length,
    second.workspace.getState().files['shop/hi.txt'],
  ]).toEqual([15, 1, 'typed\n'])
  second.kill()
  away(115)
  expect((await tab()).arrive()).toBe(130)
})

it('[Z4] a killed tab gives back no second that its clock has shown, even if the lab has just caught up', async () => {
  const { first, tab } = await begun()
  first.pass(30)
  first.runTo(33 * SECOND, REAL_TIME)
  expect(first.state().now).toBe(33 * SECOND)
  first.kill()
  expect((await tab()).arrive()).toBe(33)
})

it('[Z4] hands in when the time is up, also if nobody is there, and keeps the result', async () => {
  const { first, tab, away } = await begun()
  first.kill()
  away(3600)
  const { arrive, state, app, latest } = await tab()
  expect([arrive(), state().phase, arrive()]).toEqual([600, 'hands-off', 690])
  await vi.waitFor(() =>
    expect(app.progress.getState().byLesson[lesson.id]).toMatchObject({ points: 2, pointsMax: 14, passed: [] }),
  )
  expect([state().result?.passed, state().record.handedIn, latest.status()]).toEqual([false, 600 * SECOND, 'over'])
})

it('[Z4] a second tab leaves the sitting to the first', async () => {
  const { first, tab } = await begun()
  const second = await tab()
  expect([first.state().phase, second.state().phase, second.runtime.runs.length]).toEqual(['running', 'elsewhere', 0])
  first.pass(20)
  await second.autosave.takeOver()
  await settle()
  expect([first.state().phase, first.runtime.last().stopped, second.arrive()]).toEqual(['elsewhere', true, 20])
})

it('[Z4] a lab that cannot be replayed promises no replay, and keeps its time until it is started again', async () => {
  const {
    first: { pass, state, run, runtime, arrive },
  } = await begun()
  pass(200)
  runtime.last().end('watchdog')
  await settle()
  expect(state().replaying).toContain('replayed from the start')
  runtime.last().end('watchdog')
  await settle()
  expect(state()).toMatchObject({ phase: 'stuck', replaying: '' })
  await run.getState().start()
  await settle()
  expect([arrive(), state().phase]).toEqual([200, 'running'])
})

it('[Z4] takes back a deployment that ends the lab twice', async () => {
  const {
    first: { pass, state, workspace, run, runtime, arrive },
  } = await begun()
  pass(5)
  workspace.getState().edit('shop/hi.txt', 'spins\n')
  await run.getState().applyEdits()
  pass(1)
  runtime.last().end('livelock', 'it spins')
  await settle()
  arrive()
  expect(state().record.commands).toHaveLength(1)
  runtime.last().end('livelock', 'it spins')
  await settle()
  arrive()
  expect(state()).toMatchObject({
    phase: 'running',
    record: { commands: [] },
    undeployed: ['shop/hi.txt'],
    notice: expect.stringContaining('rolled back: it spins') as string,
  })
})

it('[Z8] the incident of the day has the date as its seed, and a new one comes tomorrow', async () => {
  const { tab, away } = candidate()
  const today = await tab(true)
  expect(today.state().record).toMatchObject({ day: '2027-01-01', seed: 20270101 })
  today.kill()
  away(86_400)
  expect((await tab(true)).state().record.seed).toBe(20270102)
})

it('[Z4] a new sitting removes the draft of the one that it replaces', async () => {
  const { tab, away, browser } = candidate()
  const yesterday = await tab(true)
  yesterday.workspace.getState().edit('shop/hi.txt', 'typed\n')
  await yesterday.dispose()
  expect(browser.drafts.stored.size).toBe(1)
  away(86_400)
  await tab(true)
  expect(browser.drafts.stored.size).toBe(0)
})

it('[Z4] a new sitting that the browser refuses to store runs as itself, and leaves the stored one whole', async () => {
  const { tab, away, browser } = candidate()
  const yesterday = await tab(true)
  yesterday.kill()
  const stored = new Map(browser.sittings)
  away(86_400)
  // The storage has room for the short clock, but not for the record.
  const set = browser.sittings.set.bind(browser.sittings)
  vi.spyOn(browser.sittings, 'set').mockImplementation((name, value) =>
    name.endsWith(':clock') ? set(name, value) : (undefined as never),
  )
  const { state } = await tab(true)
  expect(state()).toMatchObject({
    record: { seed: 20270102 },
    notice: expect.stringContaining('cannot store') as string,
  })
  expect([...browser.sittings]).toEqual([...stored])
})

it('[Z4] stores a refused sitting as soon as the browser has room again', async () => {
  const { tab, browser } = candidate()
  const full = vi.spyOn(browser.sittings, 'set').mockImplementation(() => undefined as never)
  const first = await tab()
  first.arrive()
  first.pass(1)
  expect(first.state().notice).toContain('cannot store')
  full.mockRestore()
  first.pass(20)
  expect(first.state().notice).toBe('')
  first.kill()
  const second = await tab()
  expect(second.state().record).toEqual(first.state().record)
  expect(second.arrive()).toBeGreaterThanOrEqual(21)
})

it('[Z6] tells a search for the point of no return that has failed from one that has found none', async () => {
  const { arrive, state, runtime } = await candidate().tab(true)
  arrive()
  runtime.last().emit({ kind: 'stdout', t: 0, process: 'outside', text: '{"task": 1, "ok": false, "message": "no"}\n' })
  state().handIn()
  arrive()
  await vi.waitFor(() => expect(runtime.runs).toHaveLength(2))
  runtime.last().end('stopped', 'another lab has started')
  await vi.waitFor(() => expect(state().pointOfNoReturn).toBe('failed'))
})

it('[Z9] a sitting that goes on after an update records the versions of the new site', async () => {
  const { first, tab, update } = await begun()
  expect(first.state().record.versions).toEqual({ faultline: 'first', course: 'first', edition: 'first' })
  first.kill()
  update()
  expect((await tab()).state().record.versions).toEqual({ faultline: 'second', course: 'second', edition: 'first' })
})

it('[Z16] a sitting goes on with its own tasks and edition after tasks were added', async () => {
  const { first, tab, update } = await begun()
  first.kill()
  update(await quiz(GROWN_QUIZ))
  const second = await tab()
  expect(second.latest.status()).toBe('begun')
  expect(second.state().plan.files).toEqual(first.state().plan.files)
  expect(second.state().record.versions?.edition).toBe('first')
})

it('[Z12] a sitting whose edition the site has lost is outdated', async () => {
  const { first, tab, update } = await begun()
  first.kill()
  update(await quiz(GROWN_QUIZ), { isLost: true })
  expect((await tab()).latest.status()).toBe('outdated')
})

it('[Z17] Deploy applies manifests and shows what kubectl objects to, and releases bring no mail', async () => {
  const { pass, state, workspace, run, runtime } = (await begun(await quiz(CLUSTER_QUIZ))).first
  pass(240)
  expect(workspace.getState().files['k8s/news.yaml']).toContain('replicas: 2')
  expect(state().mails.filter(({ from }) => from === 'Deployments')).toHaveLength(1)
  workspace.getState().edit('k8s/news.yaml', 'kind: Nonsense\n')
  expect(await run.getState().applyEdits()).toEqual(['manifests'])
  const { command } = state().record.commands[0]!
  expect(command).toMatchObject({
    args: ['apply', '-f', 'k8s/news.yaml'],
    files: { 'k8s/news.yaml': 'kind: Nonsense\n' },
  })
  expect(state().deployments.map(({ isOwn }) => isOwn)).toEqual([true, false])
  const id = command.type === 'kubectl' ? command.id : ''
  runtime.last().emit({ kind: 'kubectl', t: 240 * SECOND, process: '', id, stdout: '', stderr: 'error: no\n', code: 1 })
  pass(1)
  expect(state()).toMatchObject({ notice: 'kubectl says: error: no', undeployed: [] })
})

it('[Z17] kubectl in the terminal takes the manifests that it names from the editor, and no code', async () => {
  const { state, workspace, run } = (await begun(await quiz(CLUSTER_QUIZ))).first
  for (const path of ['k8s/news.yaml', 'news/main.py']) workspace.getState().edit(path, '# edited\n')
  run.getState().send({ type: 'kubectl', id: 'a', args: ['get', 'pods'] })
  expect(state().undeployed).toHaveLength(2)
  run.getState().send({ type: 'kubectl', id: 'b', args: ['apply', '-f', 'k8s/'] })
  expect(state().undeployed).toEqual(['news/main.py'])
})

it('[Z12] a finished sitting keeps its hash and its versions when an updated site plays it again', async () => {
  const { first, tab, update } = await begun()
  first.state().handIn()
  first.arrive()
  await vi.waitFor(() => expect(first.state().result).not.toBeNull())
  const file = first.latest.finished()!.save()
  first.kill()
  update()
  const second = await tab()
  second.runtime.last().emit({ kind: 'stdout', t: 0, process: 'shop', text: 'a new library says this\n' })
  second.arrive()
  await vi.waitFor(() => expect(second.state().result).not.toBeNull())
  expect(second.state().notice).toContain('The site has been updated')
  expect(JSON.parse(second.state().save())).toEqual(JSON.parse(file))
})

it('[Z12] having saved one sitting does not count for the next', async () => {
  const { first, tab } = await begun()
  first.state().handIn()
  expect(first.latest.finished()).toMatchObject({ isSaved: false })
  first.state().save()
  expect(first.latest.finished()).toMatchObject({ isSaved: true })
  await first.dispose()
  first.latest.begin(1)
  const second = await tab()
  second.arrive()
  second.state().handIn()
  expect(second.latest.finished()).toMatchObject({ isSaved: false })
})
