import { useEffect, useState, type RefObject } from 'react'
import { useLesson } from '../lab/index.ts'

/** Returns the elements of the text's exercises, by the ids of their steps. */
export function useExercises(text: RefObject<HTMLElement | null>): ReadonlyMap<string | undefined, HTMLElement> {
  const lesson = useLesson()
  const [exercises, setExercises] = useState(new Map<string | undefined, HTMLElement>())
  useEffect(() => {
    const all = [...(text.current?.querySelectorAll<HTMLElement>('[data-step]') ?? [])]
    setExercises(new Map(all.map((one) => [one.dataset['step'], one])))
  }, [text, lesson])
  return exercises
}
