import { createContext, useContext } from 'react'
import { useStore } from 'zustand/react'
import { useLessonStores } from '../lab/index.ts'
import type { Authoring } from './stores/authoring.ts'
import type { DraftState, OpenDraft } from './stores/open-draft.ts'

export const AuthoringContext = createContext<Authoring | null>(null)

export const useAuthoring = (): Authoring => useContext(AuthoringContext)!

/** For components of the editor, whose lesson's stores are those of a draft. */
export const useDraft = (): OpenDraft => useLessonStores() as OpenDraft

export const useDraftState = <T>(select: (state: DraftState) => T): T => useStore(useDraft().state, select)
