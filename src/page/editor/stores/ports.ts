import type { AppStores } from '../../shared/stores/app-stores.ts'

/** Returns the keys under a pattern such as `services.*` ('' is the top level), and the images that a lab can run. */
export interface ComposeWords {
  keysUnder(pattern: string): string[]
  images: readonly string[]
}

export interface EditorPorts {
  /** The words that a lab's Compose file may contain, for the editor. Loaded when first used. */
  composeCompletions?: (() => Promise<ComposeWords>) | undefined
}

export interface EditorApp extends AppStores {
  /** The words that a lab's Compose file may contain; null if they are not available. */
  composeCompletions: (() => Promise<ComposeWords>) | null
}
