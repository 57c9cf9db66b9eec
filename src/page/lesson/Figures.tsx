import { useEffect, useLayoutEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { FIGURE_ATTRIBUTE, pathOfFigure, type DrawnFigure } from '../../contract/figure.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { Button } from '../design/index.ts'
import { useLessonStores } from '../lab/index.ts'
import { Panels } from './figures/Panels.tsx'
import { useFigureRun } from './use-figure-run.ts'
import styles from './figures/Figure.module.css'

/** Draws the figures into a lesson's text, which was made at build time and has only their captions. */
export default function Figures({ lesson }: { lesson: Lesson }) {
  const [places, setPlaces] = useState<Element[]>([])
  useLayoutEffect(() => {
    const found = [...document.querySelectorAll(`[${FIGURE_ATTRIBUTE}]`)]
    for (const place of found) place.classList.add(styles.figure!)
    setPlaces(found)
  }, [lesson])
  // In the editor, a figure keeps its state while the text around it is replaced.
  return places.map((place, i) => <Figure key={i} lesson={lesson} place={place} />)
}

type Shown = DrawnFigure | 'not loaded' | undefined

function Figure({ lesson, place }: { lesson: Lesson; place: Element }) {
  const { drawFigure } = useLessonStores()
  const open = useFigureRun()
  const id = place.getAttribute(FIGURE_ATTRIBUTE)!
  const [state, setState] = useState<{ id: string; shown: Shown }>()
  const [round, setRound] = useState(0)
  useEffect(() => {
    const left = new AbortController()
    const { signal } = left
    const show = (shown: Shown): void => void (signal.aborted || setState({ id, shown }))
    const given = lesson.figures?.[id]
    if (given) show(given)
    else
      (drawFigure ? whenInView(place, signal).then(() => drawFigure(id, signal)) : fetchFigure(lesson.id, id)).then(
        show,
        () => show('not loaded'),
      )
    return () => left.abort()
  }, [lesson, place, id, drawFigure, round])

  const shown = state?.id === id ? state.shown : undefined
  const again = (): void => (setState(undefined), setRound(round + 1))
  return createPortal(
    shown === undefined ? (
      <p className={styles.notice}>{drawFigure ? 'Running the lab to draw this figure…' : 'Loading the figure…'}</p>
    ) : shown === 'not loaded' ? (
      <p className={styles.notice}>
        This figure could not be loaded.
        <Button size="sm" onPress={again}>
          Try again
        </Button>
      </p>
    ) : 'problem' in shown ? (
      <p className={styles.notice}>{shown.problem}</p>
    ) : (
      <Panels panels={shown.panels} onOpen={open} />
    ),
    place,
  )
}

async function fetchFigure(lesson: string, id: string): Promise<DrawnFigure> {
  const response = await fetch(new URL(pathOfFigure(lesson, id), document.baseURI))
  if (!response.ok) throw new Error(`The site returned ${response.status}.`)
  return (await response.json()) as DrawnFigure
}

function whenInView(element: Element, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => entries.some((one) => one.isIntersecting) && resolve())
    observer.observe(element)
    signal.addEventListener('abort', () => observer.disconnect())
  })
}
