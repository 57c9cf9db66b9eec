import { useEffect, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { useLesson, useUi } from '../lab/index.ts'
import { layoutOfStep, useLayout } from '../workbench/layout-mode.ts'
import styles from './ShowCodeButtons.module.css'
import { ENGLISH } from '../../contract/language.ts'

/** [U25] While the code is hidden, each exercise that is about writing has a button that shows it. */
export default function ShowCodeButtons({ text }: { text: RefObject<HTMLElement | null> }) {
  const lesson = useLesson()
  const showSheet = useUi((ui) => ui.showSheet)
  const isWatching = useLayout() === 'watch'
  const [steps, setSteps] = useState<HTMLElement[]>([])
  useEffect(() => {
    const all = text.current?.querySelectorAll<HTMLElement>('.callout-exercise') ?? []
    setSteps([...all].filter((step) => layoutOfStep(step, lesson) === 'write'))
  }, [text, lesson])
  if (!isWatching) return null
  const button = (
    <button type="button" className={styles.button} lang={ENGLISH.lang} onClick={() => showSheet('code')}>
      Show the code
    </button>
  )
  return steps.map((step, i) => createPortal(button, step, i))
}
