import { createStore } from 'zustand/vanilla'
import { useStore } from 'zustand/react'
import type { Marker } from '../../lab/index.ts'

export interface DiagnosticsState {
  /** Whether the help for Python has loaded. */
  help: 'off' | 'loading' | 'ready' | 'failed'
  /** Errors in the open files. */
  errors: readonly Marker[]
}

/** Pyright's errors, for the parts of the page that load before it. */
export const diagnosticsStore = createStore<DiagnosticsState>(() => ({ help: 'off', errors: [] }))

export const useDiagnostics = <T>(select: (state: DiagnosticsState) => T): T => useStore(diagnosticsStore, select)
