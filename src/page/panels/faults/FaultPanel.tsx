import { Zap } from 'lucide-react'
import { howOften } from '../../../lib/plural.ts'
import { useLesson } from '../../lab/index.ts'
import {
  durationText,
  faults,
  faultText,
  timeUntilCleared,
  scopeNote,
  scopeText,
} from '../../../views/reducers/index.ts'
import { Button, Mark } from '../../design/index.ts'
import { useLabActions } from '../shared-state/commands.ts'
import { useLabStatus, useMoment, useView } from '../../workbench/time/moment.ts'
import { FaultForm } from './FaultForm.tsx'
import styles from './FaultPanel.module.css'

/** The active faults, the lesson's saved faults, and a form for any other. */
export function FaultPanel() {
  const lesson = useLesson()
  const moment = useMoment()
  const state = useView(faults, moment)
  const status = useLabStatus(moment)
  const actions = useLabActions()
  const armed = [...state.armed.values()]
  return (
    <div className={styles.panel}>
      <section aria-label="Active faults">
        <h3>Active faults</h3>
        {armed.length === 0 ? (
          <p className={styles.none}>No faults are active.</p>
        ) : (
          <ul className={styles.list}>
            {armed.map((fault) => {
              const left = timeUntilCleared(fault, moment.now)
              return (
                <li key={fault.id}>
                  <Mark meaning="injected" size={10} />
                  <div>
                    <b>{faultText(fault.spec)}</b> on {scopeText(fault.scope, fault.spec.type)} {scopeNote(fault.scope)}
                    <p>
                      {fault.hits === 0 ? 'no effect yet' : `took effect ${howOften(fault.hits)}`}
                      {left !== null && `, ${durationText(left)} left`}
                    </p>
                  </div>
                  <Button size="sm" isDisabled={!status.canAct} onPress={() => actions.clear(fault.id)}>
                    Clear
                  </Button>
                </li>
              )
            })}
          </ul>
        )}
      </section>
      {lesson.faults.length > 0 && (
        <section aria-label="Faults for this lesson">
          <h3>For this lesson</h3>
          <ul className={styles.saved}>
            {lesson.faults.map(({ name, spec, scope }) => (
              <li key={name}>
                <Button
                  size="sm"
                  icon={<Zap aria-hidden />}
                  isDisabled={!status.canAct}
                  onPress={() => actions.arm(spec, scope)}
                >
                  {name}
                </Button>
                <span>
                  {faultText(spec)} on {scopeText(scope, spec.type)} {scopeNote(scope)}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      <section aria-label="Custom fault">
        <h3>Custom fault</h3>
        <FaultForm disabledWhy={status.why} onArm={actions.arm} />
      </section>
    </div>
  )
}
