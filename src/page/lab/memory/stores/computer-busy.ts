import { createStore } from 'zustand/vanilla'

/** [K32] Whether a sandbox is silent because other programs take the processor. */
export const computerBusy = createStore(() => false)
