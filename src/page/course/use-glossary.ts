import type { Glossary } from '../shared/stores/contract.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { useLoaded } from '../shared/use-loaded.ts'

const NOTHING: Glossary = { terms: [], openings: [], objectives: {} }

/** Loads the texts around the lessons: null until they are here, and nothing if they cannot be loaded. */
export function useGlossary(): Glossary | null {
  const { data, problem } = useLoaded(useAppStores().loadGlossary)
  return data ?? (problem === '' ? null : NOTHING)
}
