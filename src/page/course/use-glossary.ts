import { useEffect, useState } from 'react'
import type { Glossary } from '../shared/stores/contract.ts'
import { useAppStores } from '../shared/hooks.tsx'

const NOTHING: Glossary = { terms: [], openings: [], objectives: {} }

/** Loads the texts around the lessons: null until they are here, and nothing if they cannot be loaded. */
export function useGlossary(): Glossary | null {
  const { loadGlossary } = useAppStores()
  const [glossary, setGlossary] = useState<Glossary | null>(null)
  useEffect(() => {
    let left = false
    const show = (loaded: Glossary) => {
      if (!left) setGlossary(loaded)
    }
    loadGlossary().then(show, () => show(NOTHING))
    return () => {
      left = true
    }
  }, [loadGlossary])
  return glossary
}
