import { hasLittleMemory } from '../../../../lib/device.ts'
import { memoryShortage } from './out-of-memory.ts'

/** [K30] Whether the page saves memory at the cost of time. */
export const isLowMemoryMode = (): boolean => memoryShortage.getState() !== null || hasLittleMemory(navigator)
