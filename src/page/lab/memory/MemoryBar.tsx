import type { MemoryLoss } from '../../../contract/machine-failure.ts'
import { setMemoryShortage } from './stores/out-of-memory.ts'
import { TopBar } from '../../shared/TopBar.tsx'
import { Button } from '../../design/Button.tsx'
import { NormalSettingsButton } from './NormalSettingsButton.tsx'

const TITLES: Record<MemoryLoss, string> = {
  tab: 'This page crashed, probably because memory ran out.',
  discarded: 'The browser unloaded this tab to free memory.',
  sandbox: 'The browser stopped the sandbox, probably because memory ran out.',
  refused: 'The browser had no memory left for the lab.',
}

/** [K26] Says that the browser has run out of memory, and what follows from it. */
export default function MemoryBar({ loss }: { loss: MemoryLoss }) {
  return (
    <TopBar label="Memory" title={TITLES[loss]} text="Your work is saved. Labs now use less memory, and may be slower.">
      <Button size="sm" onPress={() => setMemoryShortage('told')}>
        OK
      </Button>
      <NormalSettingsButton size="sm" variant="quiet" />
    </TopBar>
  )
}
