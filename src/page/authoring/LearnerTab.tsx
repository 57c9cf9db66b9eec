import { GraduationCap } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { useStore } from 'zustand/react'
import { Button, plainToast } from '../design/index.ts'
import type { OpenDraft } from './stores/open-draft.ts'
import { useDraftState } from './context.ts'
import actions from '../playground/ProjectHeader.module.css'

/** Opens the lesson's own page in another tab, and loads that again after each save. */
export function LearnerTab({ site }: { site: NonNullable<OpenDraft['site']> }) {
  const { lessonId, version } = useStore(site)
  const isSound = useDraftState(({ reading }) => reading.loaded.problems.length === 0)
  const tab = useRef<Window | null>(null)
  useEffect(() => {
    try {
      tab.current?.location.reload()
    } catch {
      /* The tab has gone to another site. */
    }
  }, [version])
  const open = () => {
    if (!isSound) plainToast('Fix the mistakes in the lesson’s files first. They are listed below its text.')
    else if (version === undefined) plainToast('The lesson’s page is not ready yet. See the results below its text.')
    // With a query, the page stores no copy of itself for offline use.
    else tab.current = window.open(`./?author#/lesson/${lessonId}`, 'learner')
  }
  return (
    <Button size="sm" variant="quiet" icon={<GraduationCap />} onPress={open}>
      <span className={actions.word}>Try it as a learner</span>
    </Button>
  )
}
