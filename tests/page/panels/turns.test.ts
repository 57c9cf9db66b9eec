import { describe, expect, it } from 'vitest'
import { createUi } from '../../../src/page/lab/stores/ui.ts'
import { createTurns } from '../../../src/page/workbench/time/render-turns.ts'

/** Frames under the control of the test, 16 ms apart. */
function handFrames() {
  let now = 0
  let waiting: ((frame: number) => void)[] = []
  return {
    next(action: (frame: number) => void) {
      waiting.push(action)
      return () => {
        waiting = waiting.filter((one) => one !== action)
      }
    },
    now: () => now,
    /** Runs a frame: first `begin`, then the callbacks that wait for it. */
    frame(begin = () => {}) {
      now += 16
      begin()
      for (const action of waiting.splice(0)) action(now)
    },
    rest() {
      now += 1000
    },
  }
}

function parts() {
  const [frames, ui] = [handFrames(), createUi()]
  const take = createTurns(frames)
  const [map, panel] = [take(ui), take(ui)]
  const leave = [map.connect(), panel.connect()]
  frames.rest()
  return {
    frames,
    ui,
    at: () => [map.place.getState().cursor, panel.place.getState().cursor],
    leave: () => leave.forEach((one) => one()),
  }
}

describe('[U14] parts of the page that take turns', () => {
  it('show a moment at once that somebody goes to', () => {
    const { ui, at } = parts()
    ui.getState().setCursor(7)
    expect(at()).toEqual([7, 7])
  })

  it('follow a drag one by one, and both arrive', () => {
    const { frames, ui, at } = parts()
    const seen: (readonly (number | null)[])[] = []
    for (let t = 1; t <= 6; t++) {
      frames.frame(() => ui.getState().setCursor(t))
      seen.push(at())
    }
    for (const [i, [map, panel]] of seen.entries())
      if (i > 0)
        expect([map === seen[i - 1]![0], panel === seen[i - 1]![1]].filter(Boolean), `frame ${i}`).toHaveLength(1)
    frames.frame()
    frames.frame()
    expect(at()).toEqual([6, 6])
  })

  it('hear nothing any more once they have gone', () => {
    const { frames, ui, at, leave } = parts()
    ui.getState().setCursor(1)
    ui.getState().setCursor(2)
    leave()
    frames.frame()
    expect(at()).toEqual([1, 1])
  })
})
