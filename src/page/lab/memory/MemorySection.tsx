import { useState } from 'react'
import { useStore } from 'zustand/react'
import { memoryShortage } from './stores/out-of-memory.ts'
import { NormalSettingsButton } from './NormalSettingsButton.tsx'

/** [K26] The way back from the frugal settings, for a learner who has closed the notice. */
export function MemorySection() {
  const isFrugal = useStore(memoryShortage) !== null
  const [wasFrugal] = useState(isFrugal)
  if (!isFrugal && !wasFrugal) return null
  return (
    <section aria-labelledby="memory">
      <h2 id="memory">Memory</h2>
      <p role="status">
        {isFrugal
          ? 'This browser has run out of memory before. Labs now use less memory, and may be slower.'
          : 'Labs use the normal settings again.'}
      </p>
      {isFrugal && (
        <p>
          <NormalSettingsButton />
        </p>
      )}
    </section>
  )
}
