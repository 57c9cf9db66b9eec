import { Lightbulb } from 'lucide-react'
import { useState } from 'react'
import { INCIDENT_COSTS } from '../../contract/incident.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import styles from './IncidentPane.module.css'
import { listDoneSteps, STEPS, type Step } from './stores/steps.ts'
import { canAct, useResponse } from './use-response.ts'

const MISSING: Record<Step, string> = {
  stop: 'Customers are still being hurt.',
  cause: 'You have not chosen the guilty change.',
  repair: 'No repair is running.',
  test: 'You have not added a test.',
}

/** Help, and the way to the end. Closing asks first if anything is left to do. */
export function CloseBar() {
  const state = useResponse((all) => all)
  const { open, undeployed, takeHint } = state
  const [isAsking, setAsking] = useState(false)
  const warnings = [
    ...STEPS.filter((step) => !listDoneSteps(open).includes(step)).map((step) => MISSING[step]),
    ...(undeployed.length > 0 ? [`Your edits of ${undeployed.join(', ')} are not deployed, and will not count.`] : []),
  ]
  const close = () => {
    setAsking(false)
    void state.close()
  }
  const { length: hints } = open.incident.hints
  return (
    <div className={styles.bar}>
      <Button
        variant="quiet"
        icon={<Lightbulb aria-hidden="true" />}
        isDisabled={state.isElsewhere || open.hints >= hints}
        onPress={takeHint}
      >
        {open.hints < hints ? `Hint ${open.hints + 1} of ${hints} (−${INCIDENT_COSTS.hint})` : 'No more hints'}
      </Button>
      <Button
        variant={warnings.length === 0 ? 'primary' : 'secondary'}
        isDisabled={!canAct(state)}
        onPress={warnings.length === 0 ? close : () => setAsking(true)}
      >
        Close the incident
      </Button>
      <Dialog
        title="Close the incident?"
        role="alertdialog"
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        actions={
          <>
            <Button autoFocus onPress={() => setAsking(false)}>
              Keep working
            </Button>
            <Button variant="danger" onPress={close}>
              Close it anyway
            </Button>
          </>
        }
      >
        <p>{warnings.join(' ')} Closing shows you the cause, and your mark is final.</p>
      </Dialog>
    </div>
  )
}
