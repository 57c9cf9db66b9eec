import { createContext, useContext, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { AppStores } from './stores/app-stores.ts'
import type { Timers } from './stores/ports.ts'
import type { ProgressState } from './stores/progress/progress.ts'
import type { SettingsState } from './stores/settings.ts'

const AppContext = createContext<AppStores | null>(null)

export const pageTimers: Timers = {
  after(ms, action) {
    const timer = setTimeout(action, ms)
    return () => clearTimeout(timer)
  },
}

export function AppStoresProvider({ stores, children }: { stores: AppStores; children: ReactNode }) {
  return <AppContext value={stores}>{children}</AppContext>
}

/** A feature's screens name the extension that they need. */
export function useAppStores<App extends AppStores = AppStores>(): App {
  const stores = useContext(AppContext)
  if (stores === null) throw new Error('useAppStores needs an <AppStoresProvider> above it')
  return stores as App
}

export const useSettings = <T,>(select: (state: SettingsState) => T): T => useStore(useAppStores().settings, select)
export const useProgress = <T,>(select: (state: ProgressState) => T): T => useStore(useAppStores().progress, select)
