import { expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { askBeforeClosing, closeUnasked } from '../../../src/page/device/adapters/ask-before-closing.ts'
import { createProgress } from '../../../src/page/shared/stores/progress/progress.ts'
import { fakeBrowser } from '../fakes.ts'

it('[U94] a tab asks for as long as it has the only copy of some work, but not after a sign-out elsewhere', async () => {
  const window = new EventTarget()
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  vi.stubGlobal('removeEventListener', window.removeEventListener.bind(window))
  const asks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
  const [browser, journal] = [fakeBrowser(), createStore(() => false)]
  const progress = createProgress(browser.tab().ports.progress, () => 0)
  askBeforeClosing(progress, journal)

  browser.progressFails = true
  await progress.getState().load()
  expect(asks()).toBe(false)
  await progress.getState().tick('a/lesson', 'first')
  expect(asks()).toBe(true)
  browser.progressFails = false
  await progress.getState().tick('a/lesson', 'second')
  expect(asks()).toBe(false)

  journal.setState(true, true)
  expect(asks()).toBe(true)
  closeUnasked()
  expect(asks()).toBe(false)
})
