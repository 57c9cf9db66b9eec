import { ArrowRight, Bug } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { useLocation } from 'wouter'
import { Button, InlineCode } from '../design/index.ts'
import { useSending } from '../practice/defence/use-sending.ts'
import pane from '../workbench/Pane.module.css'
import { Explanation, Marks } from './Explanation.tsx'
import styles from './IncidentPane.module.css'
import { debugMistake } from './stores/debug-mistake.ts'
import type { PostMortem } from './stores/schemas.ts'
import { impactText, MAX_POINTS } from './stores/wording.ts'
import { useIncidentStores } from './use-response.ts'

/** [IP5] The end of an incident: what happened, and the mark. */
export function Debrief({ postMortem }: { postMortem: PostMortem }) {
  const stores = useIncidentStores()
  const [, navigate] = useLocation()
  const { isBusy, send } = useSending()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current!.focus(), [])
  const { id, points, cause, marks } = postMortem
  return (
    <>
      <div className={pane.scroll}>
        <div className={styles.body}>
          <h2 ref={heading} tabIndex={-1} className={styles.score}>
            You scored {points} of {MAX_POINTS}
          </h2>
          <section className={styles.happened} aria-label="What happened">
            <h3>{cause.name}</h3>
            <p>
              <InlineCode text={impactText(postMortem)} />
            </p>
            <Explanation postMortem={postMortem} />
            <Button
              size="sm"
              icon={<Bug aria-hidden="true" />}
              isDisabled={isBusy}
              onPress={() => send(() => debugMistake(stores))}
            >
              {isBusy ? 'Replaying the release…' : 'Open the moment in the debugger'}
            </Button>
          </section>
          <Marks marks={marks} />
        </div>
      </div>
      <div className={styles.bar}>
        <Button variant="primary" onPress={() => navigate(`/post-mortem/${id}`)}>
          Write the post-mortem
          <ArrowRight aria-hidden="true" />
        </Button>
      </div>
    </>
  )
}
