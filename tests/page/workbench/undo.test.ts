import { expect, it } from 'vitest'
import { createWorkspace } from '../../../src/page/lab/stores/workspace.ts'
import { undoOrAsk } from '../../../src/page/workbench/commands/undo.ts'
import type { ShowToast } from '../../../src/page/shared/command.ts'
import { lesson } from '../fakes.ts'

const COMPOSE = 'services:\n  api:\n    build: api\n    restart: no\n    init: true\n'
const SERVICE = '  stock:\n    build: stock\n'

function afterAdding() {
  const workspace = createWorkspace({ ...lesson, start: { 'compose.yaml': COMPOSE } }, null)
  workspace.getState().applyEdits({ 'compose.yaml': COMPOSE + SERVICE, 'stock/main.py': 'app = 1\n' })
  const told: Parameters<ShowToast>[] = []
  const tell: ShowToast = (...message) => void told.push(message)
  const undo = () => undoOrAsk(workspace, workspace.getState().lost[0]!, tell, () => tell('Done.'))
  return { state: workspace.getState, told, undo }
}

it('[PG25] undoing an addition keeps later edits of the same file', async () => {
  const { state, told, undo } = afterAdding()
  state().edit('compose.yaml', (COMPOSE + SERVICE).replace('build: api', 'build: mine'))
  await undo()
  expect(state().files).toEqual({ 'compose.yaml': COMPOSE.replace('build: api', 'build: mine') })
  expect(told).toEqual([['Done.']])
})

it('[PG25] undoing asks before it takes away edits of what was added, and those can be brought back', async () => {
  const { state, told, undo } = afterAdding()
  state().edit('stock/main.py', 'an hour of work')
  const { files } = state()
  await undo()
  expect(state().files).toBe(files)
  const [words, action] = told[0]!
  expect(words).toBe('Undoing this would also discard your later edits to stock/main.py.')
  action!.run()
  await expect.poll(() => told.at(-1)).toEqual(['Done.'])
  expect(state().files).toEqual({ 'compose.yaml': COMPOSE })
  await undo()
  expect(state().files).toEqual(files)
})
