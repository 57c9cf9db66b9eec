import type { Explanation } from './explanation.ts'
import { HTTP } from './http.ts'
import { LAB } from './lab.ts'
import { PYTHON } from './python.ts'
import { STORAGE } from './storage.ts'

export const EXPLANATIONS: readonly Explanation[] = [...PYTHON, ...HTTP, ...STORAGE, ...LAB]

/** Leaves a space on both sides of every word, so that `includes` matches whole words. */
const normalise = (text: string): string => ` ${(text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? []).join(' ')} `

function contains(text: string, phrase: string): boolean {
  let from = 0
  return phrase.split('…').every((part) => {
    const words = normalise(part)
    const at = text.indexOf(words, from)
    from = at + words.length - 1
    return at >= 0
  })
}

/**
 * [K39] Returns the explanation of a search. A pasted message has the learner's own names in it, so the search must
 * contain a phrase, not the reverse. The longest phrase is the most specific.
 */
export function findExplanation(typed: string): Explanation | undefined {
  const text = normalise(typed)
  const found = EXPLANATIONS.flatMap((explanation) =>
    explanation.phrases.filter((phrase) => contains(text, phrase)).map(({ length }) => ({ explanation, length })),
  )
  const specific = found.filter(({ explanation }) => !explanation.isGeneral)
  return (specific.length > 0 ? specific : found).sort((a, b) => b.length - a.length)[0]?.explanation
}
