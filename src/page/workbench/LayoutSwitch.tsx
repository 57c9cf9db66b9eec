import { Pin } from 'lucide-react'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { IconButton, Tooltip } from '../design/index.ts'
import { anchorOf, useIsShown } from './introduced-controls.ts'
import { chooseLayout, releaseLayout, useLayout } from './layout-mode.ts'
import styles from './LayoutSwitch.module.css'

const CHOICES = [
  { layout: 'write', title: 'Write', help: 'Show the code and the lab' },
  { layout: 'watch', title: 'Watch', help: 'Hide the code to enlarge the lab' },
] as const

/** Switches between Write and Watch. The pin shows whether the learner's choice overrides that of the steps. */
export function LayoutSwitch() {
  const app = useAppStores()
  const stores = useLessonStores()
  const shown = useLayout()
  const isPinned = useSettings((settings) => stores.lesson.id in settings.layouts)
  const hasSteps = stores.lesson.steps !== undefined && stores.kind !== 'sitting'
  if (!useIsShown('layout')) return null
  return (
    <div className={styles.group} style={{ anchorName: anchorOf('layout') }} role="group" aria-label="Layout">
      {hasSteps && isPinned && (
        <IconButton size="sm" label="Let each step choose the layout again" onPress={() => releaseLayout(app, stores)}>
          <Pin />
        </IconButton>
      )}
      <div className={styles.choices}>
        {CHOICES.map(({ layout, title, help }) => (
          <Tooltip key={layout} text={help} keys="Alt+Shift+C">
            <button type="button" aria-pressed={layout === shown} onClick={() => chooseLayout(layout, app, stores)}>
              {title}
            </button>
          </Tooltip>
        ))}
      </div>
    </div>
  )
}
