import type { SandboxRuntime } from '../../../contract/runtime.ts'
import { createLocalRuntime } from '../../../runtime/local/index.ts'
import { isLowMemoryMode } from '../memory/stores/low-memory-mode.ts'
import { computerBusy } from '../memory/stores/computer-busy.ts'
import { memoryShortage, setMemoryShortage } from '../memory/stores/out-of-memory.ts'
import type { BackgroundWork } from '../stores/ports.ts'
import { isPageOutdated } from '../../shared/page-version.ts'
import { watchBackgroundWork } from './background-work.ts'
import { watchTab } from '../memory/adapters/killed-tab.ts'

/** Returns the page's own sandbox. */
export async function localRuntime(backgroundWork: BackgroundWork): Promise<SandboxRuntime> {
  watchBackgroundWork(backgroundWork)
  await watchTab()
  return createLocalRuntime(new URL('sandbox/', document.baseURI).href, isPageOutdated, {
    isFrugal: isLowMemoryMode,
    hasRunOut: () => memoryShortage.getState() !== null,
    ranOut: setMemoryShortage,
    busy: (isBusy) => computerBusy.setState(isBusy, true),
  })
}
