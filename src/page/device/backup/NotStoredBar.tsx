import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import { createStore } from 'zustand/vanilla'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { TopBar } from '../../shared/TopBar.tsx'

const NEVER = createStore(() => false)

/** [U98] Stays for as long as a result, an answer or a solved puzzle is only in this tab. */
export function NotStoredBar() {
  const hasProblem = useProgress(({ problem }) => problem !== '')
  const lacksRoom = useStore(useAppStores().lacksRoom ?? NEVER)
  if (!hasProblem && !lacksRoom) return null
  return (
    <TopBar
      label="Storage"
      title="Your progress is not stored: the browser’s storage is full or blocked."
      text="Keep this tab open: it saves once storage is available."
    >
      <Link href="/progress">Back up your work</Link>
    </TopBar>
  )
}
