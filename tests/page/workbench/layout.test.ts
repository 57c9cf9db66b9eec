import { describe, expect, it } from 'vitest'
import type { LessonCard } from '../../../src/contract/lesson.ts'
import { createUi } from '../../../src/page/lab/stores/ui.ts'
import { countFixedTabs } from '../../../src/page/design/fitting-tabs.ts'
import { isIntroduced } from '../../../src/page/workbench/introduced-controls.ts'
import { chosenShare, textShare } from '../../../src/page/workbench/layout.ts'

describe('[U9] the text', () => {
  it('is 400 px wide on a laptop, at most 500 px on a monitor, and a rail when folded', () => {
    expect(textShare({ layout: {}, folded: {} }, 1280) * 12.8).toBeCloseTo(400)
    expect(textShare({ layout: {}, folded: {} }, 2560) * 25.6).toBeCloseTo(500)
    expect(textShare({ layout: {}, folded: { wide: ['prose'] } }, 1280) * 12.8).toBeCloseTo(36)
  })

  it('keeps the sizes that were stored for three columns, until the learner changes them', () => {
    const layout = { lesson: { prose: 40, code: 45, panels: 15 }, panels: { map: 30, deck: 70 } }
    expect(textShare({ layout, folded: {} }, 1280)).toBe(40)
    expect([chosenShare({ layout }, 'code-beside'), chosenShare({ layout }, 'map-above')]).toEqual([75, 30])
    expect(chosenShare({ layout }, 'code-above')).toBeUndefined()
    expect(textShare({ layout: { ...layout, boundaries: { text: 25 } }, folded: {} }, 1280)).toBe(25)
  })
})

it('[U26] an enlarged panel stays for another panel, and gives way to a file', () => {
  const ui = createUi()
  ui.getState().setLayout('watch')
  ui.getState().enlarge('panel')
  ui.getState().showPanel('logs')
  expect(ui.getState()).toMatchObject({ enlarged: 'panel', layout: 'watch' })
  ui.getState().revealCode('orders/main.py', 3)
  expect(ui.getState()).toMatchObject({ enlarged: null, layout: 'write' })
})

it('[U27] a row has all tabs if they fit, and otherwise leaves room for the widest of the rest', () => {
  const titles = ['Requests', 'Logs', 'Checks', 'Experiment', 'Bus']
  expect([600, 270, 230, 100, 0].map((width) => countFixedTabs(titles, width))).toEqual([5, 2, 1, 1, 5])
})

it('[U28] a control is hidden only before the lesson that introduces it', () => {
  const cards = [{ id: 'a' }, { id: 'b', introduces: ['seed'] }, { id: 'c' }] as LessonCard[]
  expect(['a', 'b', 'c', 'a folder'].map((id) => isIntroduced('seed', cards, id))).toEqual([false, true, true, true])
  expect(isIntroduced('places', cards, 'a')).toBe(true)
})
