import type { StoreApi } from 'zustand/vanilla'
import type { AppStores } from '../../../shared/stores/app-stores.ts'

/** The learning platform (LMS) that has opened the page, as far as the learner needs to know. */
export interface PlatformState {
  /** The only lesson that this window reports; null if it reports the whole course. */
  lesson: string | null
  /** False if the platform has opened the page for browsing or review only. */
  isRecorded: boolean
  /** The score that the platform has, from 0 to 1; null until it is known. */
  score: number | null
  problem: PlatformProblem | null
  /** The present score has arrived after a problem. */
  hasRecovered: boolean
  /** The lessons whose files are in this browser, but do not fit on the platform. */
  tooLarge: readonly string[]
  /** The lessons whose result came from the platform without their files. */
  elsewhere: readonly string[]
  /** What happened when the learner's work was restored, in words for the learner. */
  notes: readonly string[]
  /** Returns to the platform; null if the platform has its own way back. */
  leave: (() => void) | null
}

export interface PlatformProblem {
  /** What the platform lacks: the latest result, only the latest files, or any contact with this page. */
  missing: 'result' | 'work' | 'connection'
  /** The cause and the way out, in words for the learner. */
  reason: string
  /** Retries at once, instead of waiting for the page's own retry; null if retrying cannot help. */
  retry: (() => void) | null
}

export type PlatformStore = StoreApi<PlatformState>

export interface PlatformApp extends AppStores {
  platform: PlatformStore
}

export const initialPlatformState = (lesson: string | null): PlatformState => ({
  lesson,
  isRecorded: true,
  score: null,
  problem: null,
  hasRecovered: false,
  tooLarge: [],
  elsewhere: [],
  notes: [],
  leave: null,
})
