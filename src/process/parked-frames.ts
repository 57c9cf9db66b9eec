import type { EmscriptenModule } from './image.ts'

/** Fields of CPython 3.14's PyThreadState, in words. */
const [PREVIOUS, NEXT, CURRENT_FRAME] = [0, 1, 13]

/**
 * [G40] Runs `work` while the other thread states seem to have no frames. Changing the global events of
 * `sys.monitoring` walks the frames of all of them. Some of those lie on the C stack, where a parked strand's part may
 * hold another strand's data, and the walk would crash the interpreter.
 */
export function withoutParkedFrames(module: EmscriptenModule, work: () => void): void {
  const own = (module['_PyThreadState_Get'] as () => number)() >>> 2
  const frames = new Map<number, number>()
  for (const link of [PREVIOUS, NEXT])
    for (let at = module.HEAP32[own + link]! >>> 2; at !== 0; at = module.HEAP32[at + link]! >>> 2)
      frames.set(at + CURRENT_FRAME, module.HEAP32[at + CURRENT_FRAME]!)
  for (const place of frames.keys()) module.HEAP32[place] = 0
  try {
    work()
  } finally {
    for (const [place, frame] of frames) module.HEAP32[place] = frame
  }
}
