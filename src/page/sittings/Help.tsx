import type { MouseEvent } from 'react'
import { isLive, useLessonStores } from '../lab/index.ts'
import { copyCode } from '../shared/copy-code.ts'
import { plainToast } from '../design/index.ts'
import { Sections } from '../lesson/LessonText.tsx'
import { followProseLink } from '../lesson/prose-links.ts'
import { separateMarks } from './scoring/separate-marks.ts'
import { useSitting } from './use-sitting.ts'
import prose from '../design/Prose.module.css'
import styles from './Help.module.css'

/** [U61] The lesson's text, which the sitting has replaced: the platform's description and the hints. */
export function Help() {
  const stores = useLessonStores()
  const { lesson } = stores
  const rules = useSitting(({ plan }) => plan.rules)
  const isDaily = useSitting(({ record }) => record.day !== undefined)
  const onClick = (event: MouseEvent<HTMLElement>) => {
    if (!(event.target instanceof Element)) return
    const copy = event.target.closest('button.copy')
    if (copy !== null) return void copyCode(copy)
    const link = event.target.closest('a')
    if (link === null) return
    // In a lesson these links would start the lab or inject a fault. Here the sitting's rules decide that.
    const needsLab = link.matches('[data-request], [data-send], [data-kubectl]')
    if (link.matches('[data-fault], [data-predict]') || (needsLab && !isLive(stores.run.getState())))
      plainToast('This link is not available at this stage of the sitting.')
    else if (!followProseLink(link, stores)) return
    event.preventDefault()
  }
  return (
    <article className={`${prose.prose} ${styles.help}`} aria-label="Help" tabIndex={-1} onClick={onClick}>
      {isDaily && (
        <p>
          <b>Today’s incident is shorter than the drill below.</b> The platform is already running, so there is no Run
          to press, and there is no report to write.
        </p>
      )}
      <Sections sections={lesson.prose} untitled={lesson.title} />
      <section>
        <h2>Speed and customers</h2>
        <p>{separateMarks(rules)}</p>
      </section>
    </article>
  )
}
