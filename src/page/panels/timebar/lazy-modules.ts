import { useEffect, useState } from 'react'

/** [U18] Returns a hook that loads a module once it is needed, and gives null until then. */
function createModuleHook<Module>(load: () => Promise<Module>): (isNeeded: boolean) => Module | null {
  let loaded: Module | null = null
  return function useModule(isNeeded) {
    const [module, setModule] = useState(loaded)
    useEffect(() => {
      if (!isNeeded) return
      load().then(
        (arrived) => setModule((loaded = arrived)),
        () => {},
      )
    }, [isNeeded])
    return module
  }
}

/** The descriptions of events, which load once there is a run. The time bar works without them. */
export const useEventWords = createModuleHook(() => import('./nearby-events.ts'))

/** The same for the drawing of a run. */
export const useRunDrawing = createModuleHook(() => import('./draw.ts'))
