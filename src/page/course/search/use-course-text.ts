import { useEffect, useState } from 'react'
import type { GlossaryTerm, LessonSearchText } from '../../shared/stores/contract.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { isLongEnough } from '../../../lib/search-text.ts'
import { foldCase } from '../../../lib/word-patterns.ts'

interface Loaded {
  terms: readonly GlossaryTerm[]
  texts: readonly LessonSearchText[]
}
const NOTHING: Loaded = { terms: [], texts: [] }

/** Loads the glossary and the text of all lessons once they are needed. */
export function useCourseText(isWanted: boolean): Loaded & Pick<ReturnType<typeof useAppStores>, 'cards'> {
  const { cards, loadGlossary, loadTexts } = useAppStores()
  const [loaded, setLoaded] = useState(NOTHING)
  useEffect(() => {
    if (!isWanted || loaded !== NOTHING) return
    let left = false
    // If they do not load, the palette still finds commands.
    Promise.all([loadGlossary(), loadTexts()]).then(
      ([{ terms }, texts]) => {
        if (!left) setLoaded({ terms, texts })
      },
      () => {},
    )
    return () => {
      left = true
    }
  }, [isWanted, loaded, loadGlossary, loadTexts])
  return { ...loaded, cards }
}

export function findTerms(terms: readonly GlossaryTerm[], typed: string): GlossaryTerm[] {
  const wanted = foldCase(typed.trim())
  if (!isLongEnough(wanted)) return []
  return terms.filter(({ term, also }) => [term, ...also].some((form) => foldCase(form).startsWith(wanted)))
}
