import type { RunContext } from './context.ts'
import { goBack, momentInView } from './go-back.ts'
import { isLive, isSpeed, statusAt, type RunState } from './state.ts'

type PaceActions = Pick<RunState, 'setPace' | 'setSpeed' | 'togglePause' | 'step' | 'stopAt' | 'setUnattended'>

/** The actions that decide how fast a run goes, and where it pauses. */
export function paceActions(context: RunContext): PaceActions {
  const { inputs, get, set } = context
  return {
    setPace(pace) {
      set(isSpeed(pace) ? { pace, speed: pace } : { pace })
      context.current.run?.pace(pace)
      if (context.current.run !== null && isLive(get())) set({ status: statusAt(pace) })
    },

    setSpeed(speed) {
      if (get().status === 'paused') set({ speed })
      else get().setPace(speed)
    },

    togglePause() {
      const { pace, clock, speed, setPace } = get()
      const { replay } = inputs
      if (momentInView(context) !== null) {
        goBack(context)
        setPace(speed)
      } else if (pace.mode !== 'paused') setPace({ mode: 'paused' })
      else setPace(replay !== undefined && clock.now < replay.until ? { mode: 'until', t: replay.until } : speed)
    },

    step(toEvent) {
      if (get().status !== 'paused') return
      goBack(context)
      context.current.run?.step(toEvent)
    },

    stopAt(stopsAt) {
      set({ stopsAt })
      context.current.run?.stopAt?.(stopsAt?.at ?? null)
    },

    setUnattended(isUnattended) {
      set({ isUnattended })
      context.current.run?.setUnattended?.(isUnattended)
    },
  }
}
