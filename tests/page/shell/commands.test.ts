import { describe, expect, it } from 'vitest'
import { escapeBidi } from '../../../src/lib/escape-bidi.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { listLessonCommands, type PageActions } from '../../../src/page/shell/lab-page/commands/commands.ts'
import { listPaletteCommands } from '../../../src/page/shell/lab-page/commands/palette-commands.ts'
import { toKeyBinding, typesCode } from '../../../src/page/shell/lab-page/commands/use-key-listener.ts'
import { applyEditsNow } from '../../../src/page/workbench/commands/run-commands.ts'
import { rankCommands } from '../../../src/page/course/search/rank-commands.ts'
import { checkResult } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const nothing = () => {}
const page: PageActions = {
  openPalette: nothing,
  openKeys: nothing,
  openSolution: nothing,
  openVersions: nothing,
  restoreLastPassing: nothing,
  openReport: nothing,
  openCopy: nothing,
  openPlaces: nothing,
  confirmReset: nothing,
  nameFile: nothing,
  download: nothing,
  share: nothing,
  goTo: nothing,
  nextPane: nothing,
  tell: nothing,
  saved: () => nothing,
}
const open = async (host?: string) => {
  const app = createStores({ cards: [lesson], loadLesson: async () => lesson }, { ...fakeBrowser().tab().ports, host })
  const stores = await app.openLesson(lesson)
  const commands = () => [...listLessonCommands(app, stores, page), ...listPaletteCommands(app, stores, page)]
  return { stores, commands, named: (id: string) => commands().find((one) => one.id === id) }
}

describe('commands', () => {
  it('have a key each, but for the many of one kind, and no two the same', async () => {
    const { commands } = await open()
    const keys = commands()
      .filter((command) => command.paletteOnly !== true)
      .map((command) => command.keys)
    expect(keys).not.toContain(undefined)
    expect(new Set(keys).size).toBe(keys.length)
  })

  it('[U1] have no key that deletes a file; saving keeps the run, and starting again has a key of its own', async () => {
    const { stores, commands, named } = await open()
    expect(named('delete-file')?.keys).toBeUndefined()
    await stores.run.getState().start()
    const { runId } = stores.run.getState()
    stores.workspace.getState().edit('orders/main.py', 'mine')
    commands()
      .find(({ keys }) => keys === 'Ctrl+S')
      ?.run()
    expect(named('run')).toMatchObject({ title: 'Run again from the start', keys: 'Alt+R' })
    expect(stores.run.getState().runId).toBe(runId)
  })

  it('[U52] say that a service is restarting only until it is up', async () => {
    const { run } = (await open()).stores
    await run.getState().start()
    run.setState({ applyEdits: async () => ['late'], reload: 'pending', status: 'paused' })
    const said: string[] = []
    const { promise: hasSaid, resolve } = Promise.withResolvers<void>()
    const applied = applyEditsNow(run, (words) => {
      said.push(words)
      resolve()
      return (later) => void said.push(later)
    })
    await hasSaid
    expect(said).toEqual(['Saved. Restarting late.'])
    run.setState({ reload: null })
    await applied
    expect(said.at(-1)).toBe('Saved. Restarted late.')
  })

  it('[U57] list a file before those that only name it, but not before those with such a title', async () => {
    const { stores, commands } = await open()
    stores.workspace.getState().add('orders/run.py')
    const first = (typed: string) =>
      rankCommands(commands(), typed, (text, word) => text.toLowerCase().includes(word))[0]!.title
    expect(['run.py', 'orders/r', 'delete run', 'run the'].map(first)).toEqual([
      'orders/run.py',
      'orders/run.py',
      'Delete orders/run.py',
      'Run the lab',
    ])
  })

  it('[U20] open the dashboards of a lab that has a Grafana', async () => {
    const { stores, named } = await open()
    await stores.run.getState().start()
    expect(named('dashboards')).toMatchObject({ title: 'Grafana dashboards', enabled: false })
    const lab = stores.run.getState().lab!
    const grafana = { ...lab.services[0]!, grafana: { port: 3000, sources: [], dashboards: [] } }
    stores.run.setState({ lab: { ...lab, services: [grafana] } })
    expect(named('dashboards')!.enabled).toBe(true)
    named('dashboards')!.run()
    expect(stores.ui.getState()).toMatchObject({ panel: 'metrics', metricsView: 'dashboards' })
  })

  it('have ids and titles of their own', async () => {
    const { commands } = await open()
    expect(new Set(commands().map((one) => one.id)).size).toBe(commands().length)
    expect(new Set(commands().map((one) => one.title)).size).toBe(commands().length)
  })

  it('follow the lab: what cannot be done now is not offered', async () => {
    const { stores, named } = await open()
    expect(named('stop')?.enabled).toBe(false)
    await stores.run.getState().start()
    expect(named('stop')?.enabled).toBe(true)
    expect(named('run')?.title).toBe('Run again from the start')
    named('pause')?.run()
    expect(named('pause')?.title).toBe('Continue')
    expect(named('step')?.enabled).toBe(true)
  })

  it('[U7] lead on with the key that checks, once every check has passed on the files as they are', async () => {
    const { stores, commands } = await open()
    const withKey = () =>
      commands()
        .filter(({ keys }) => keys === 'Ctrl+Enter')
        .map(({ id }) => id)
    expect(withKey()).toEqual(['check'])
    stores.checks.setState({ status: 'done', results: [checkResult('a', 'passed', 1), checkResult('a', 'passed', 2)] })
    expect(withKey()).toEqual(['go-on'])
    stores.checks.setState({ stale: true })
    expect(withKey()).toEqual(['check'])
    stores.checks.setState({ stale: false, results: [checkResult('a', 'passed', 1), checkResult('a', 'failed', 2)] })
    expect(withKey()).toEqual(['check'])
  })

  it('follow the files: reset is there once something is edited, and nothing edits while another tab does', async () => {
    const { stores, named } = await open()
    expect(named('reset-file')?.enabled).toBe(false)
    stores.workspace.getState().edit('orders/main.py', 'mine')
    expect(named('reset-file')?.enabled).toBe(true)
    stores.workspace.setState({ hold: 'reading' })
    expect(named('new-file')?.enabled).toBe(false)
  })

  it('walk along the open files', async () => {
    const { stores, named } = await open()
    named('next-file')?.run()
    expect(stores.workspace.getState().active).toBe('payments/main.py')
    named('next-file')?.run()
    expect(stores.workspace.getState().active).toBe('orders/main.py')
  })
})

it('keys are taken by their place on the keyboard where Alt changes what they type', () => {
  expect(toKeyBinding('Ctrl+Enter')).toBe('$mod+Enter')
  expect(toKeyBinding('Alt+Shift+1')).toBe('Alt+Shift+Digit1')
  expect(toKeyBinding('Ctrl+S')).toBe('$mod+KeyS')
  expect(toKeyBinding('Alt+]')).toBe('Alt+BracketRight')
  expect(toKeyBinding('F8')).toBe('F8')
})

it('[U5] what turns the direction of text is written out', () => {
  expect(escapeBidi('x=\u202eabc\u2069 \u05d0')).toBe('x=\\u202eabc\\u2069 \u05d0')
})

it('a key that types a bracket on this keyboard is left to the editor', () => {
  expect(typesCode({ altKey: true, shiftKey: false, code: 'Digit5', key: '[' })).toBe(true)
  expect(typesCode({ altKey: true, shiftKey: false, code: 'KeyL', key: '@' })).toBe(true)
  expect(typesCode({ altKey: true, shiftKey: false, code: 'Digit5', key: '5' })).toBe(false)
  expect(typesCode({ altKey: true, shiftKey: false, code: 'KeyL', key: '\u00ac' })).toBe(false)
  expect(typesCode({ altKey: true, shiftKey: false, code: 'BracketLeft', key: '[' })).toBe(false)
  expect(typesCode({ altKey: false, shiftKey: true, code: 'Digit5', key: '%' })).toBe(false)
  expect(typesCode({ altKey: true, shiftKey: true, code: 'Digit1', key: '!' })).toBe(false)
})
