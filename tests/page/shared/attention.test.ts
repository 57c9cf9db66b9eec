import { expect, it } from 'vitest'
import { watchAttention } from '../../../src/page/shared/detect-unattended.ts'
import { fakeBrowser } from '../fakes.ts'
import { fakeRuntime } from '../fake-runtime.ts'

function watched() {
  const { timers } = fakeBrowser().tab(fakeRuntime())
  const page = Object.assign(new EventTarget(), {
    hidden: false,
    activeElement: null as Element | null,
    hasFocus: () => true,
  })
  const reports: boolean[] = []
  const stop = watchAttention(page, timers, (isUnattended) => reports.push(isUnattended))
  return { page, timers, reports, stop, fire: (type: string) => page.dispatchEvent(new Event(type)) }
}

it.each(['pointermove', 'pointerdown', 'keydown', 'wheel'])(
  '[U24] is unattended from 30 s after a %s to the next',
  (type) => {
    const { timers, reports, fire } = watched()
    timers.pass(29_000)
    fire(type)
    timers.pass(29_000)
    expect(reports).toEqual([])
    timers.pass(1000)
    expect(reports).toEqual([true])
    fire(type)
    fire(type)
    expect(reports).toEqual([true, false])
  },
)

it('[U24] is unattended for as long as it is hidden', () => {
  const { page, reports, fire } = watched()
  for (const hidden of [true, false]) {
    page.hidden = hidden
    fire('visibilitychange')
  }
  expect(reports).toEqual([true, false])
})

it('[U24] stays attended while the preview has the focus, because it does not see the input there', () => {
  const { page, timers, reports } = watched()
  page.activeElement = { tagName: 'IFRAME' } as Element
  timers.pass(30_000)
  expect(reports).toEqual([])
  page.activeElement = null
  timers.pass(30_000)
  expect(reports).toEqual([true])
})

it('reports nothing once it is stopped', () => {
  const { timers, reports, stop, fire } = watched()
  stop()
  fire('keydown')
  timers.pass(60_000)
  expect(reports).toEqual([])
})
