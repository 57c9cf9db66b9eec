import { Link2, UnfoldHorizontal, ZoomIn, ZoomOut } from 'lucide-react'
import { memo } from 'react'
import { canShare, getLogEndTime, useLessonStores, useRun, useUi } from '../../lab/index.ts'
import { useCommand } from '../../workbench/commands/use-command.ts'
import { IconButton } from '../../design/index.ts'
import { useIsIntroduced } from '../../workbench/introduced-controls.ts'
import { useMoment } from '../../workbench/time/moment.ts'
import { Clock } from './Clock.tsx'
import { wholeRun, zoom } from './scale.ts'
import { SeedField } from './SeedField.tsx'
import { Strip } from './Strip.tsx'
import { Transport } from './Transport.tsx'
import styles from './TimeBar.module.css'

/** Virtual time: its speed, the present moment, the events so far, and the way back to any of them. */
export function TimeBar() {
  const moment = useMoment()
  const hasSeed = useIsIntroduced('seed')
  return (
    <section className={styles.bar} aria-label="Virtual time" data-past={moment.live ? undefined : true}>
      <Transport live={moment.live} isOfCheck={moment.source.kind === 'check'} />
      <Clock moment={moment} />
      <Strip />
      <ZoomButtons none={moment.events.length === 0} />
      <ShareButton />
      {hasSeed && <SeedField source={moment.source} />}
    </section>
  )
}

/** Copies a link to the moment in view. */
const ShareButton = memo(function ShareButton() {
  const command = useCommand()
  const { ui, kind } = useLessonStores()
  const source = useUi((state) => state.source)
  const possible = useRun(
    (run) => (kind !== 'sitting' || run.status === 'ended') && canShare(run, { ...ui.getState(), source }),
  )
  return (
    <IconButton
      size="sm"
      label="Copy a link to this moment"
      keys="Alt+L"
      isDisabled={!possible}
      onPress={() => command('share')}
    >
      <Link2 aria-hidden />
    </IconButton>
  )
})

const ZoomButtons = memo(function ZoomButtons({ none }: { none: boolean }) {
  const { ui, run, checks } = useLessonStores()
  const chosen = useUi((state) => state.range)
  const by = (factor: number) => () => {
    const end = getLogEndTime(ui.getState().source, run.getState(), checks.getState())
    const range = chosen ? { from: chosen[0], to: chosen[1] } : wholeRun(end)
    const next = zoom(range, factor, Math.max(range.from, Math.min(range.to, ui.getState().cursor ?? end)), end)
    const whole = next.from <= 0 && next.to >= wholeRun(end).to
    ui.getState().setRange(whole ? null : [next.from, next.to])
  }
  return (
    <div className={styles.zoom}>
      <IconButton size="sm" label="Zoom in" keys="+" isDisabled={none} onPress={by(0.5)}>
        <ZoomIn aria-hidden />
      </IconButton>
      <IconButton size="sm" label="Zoom out" keys="-" isDisabled={none || chosen === null} onPress={by(2)}>
        <ZoomOut aria-hidden />
      </IconButton>
      <IconButton
        size="sm"
        label="Whole run"
        keys="0"
        isDisabled={chosen === null}
        onPress={() => ui.getState().setRange(null)}
      >
        <UnfoldHorizontal aria-hidden />
      </IconButton>
    </div>
  )
})
