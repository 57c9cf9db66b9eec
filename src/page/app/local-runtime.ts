import type { SandboxRuntime } from '../../contract/runtime.ts'
import { createLocalRuntime } from '../../runtime/local/index.ts'
import { isLowMemoryMode } from '../stores/low-memory-mode.ts'
import { setMemoryShortage } from '../stores/persist/out-of-memory.ts'
import { isPageOutdated } from '../ui/common/page-version.ts'
import { watchTab } from './killed-tab.ts'

/** Returns the page's own sandbox. */
export async function localRuntime(): Promise<SandboxRuntime> {
  await watchTab()
  return createLocalRuntime(new URL('sandbox/', document.baseURI).href, isPageOutdated, {
    isFrugal: isLowMemoryMode,
    ranOut: setMemoryShortage,
  })
}
