import { countText } from '../../../views/reducers/units.ts'
import { useAppStores, useSettings } from '../../stores/index.ts'
import choice from './CertificateSection.module.css'
import styles from './CorePath.module.css'
import { filterCoreLessons, lengthText, summariseProgress } from './next-lesson.ts'

/** [U45] Offers the core path, if the course has lessons beside it. */
export function CorePath() {
  const { cards, settings } = useAppStores()
  const isChosen = useSettings(({ corePath }) => corePath)
  const core = filterCoreLessons(cards)
  if (!cards.some(({ isFurther }) => isFurther)) return null
  const { lessons, minutes } = summariseProgress(core, {})
  return (
    <section className={styles.core} aria-labelledby="core">
      <h2 id="core">The core path</h2>
      <p>
        {countText(lessons, 'lesson')} that everyone needs, in about {lengthText(minutes)}, with a certificate at the
        end. The others are further study.
      </p>
      <label className={choice.choice}>
        <input
          type="checkbox"
          checked={isChosen}
          onChange={({ target }) => settings.getState().setCorePath(target.checked)}
        />
        Follow only the core path
      </label>
    </section>
  )
}
