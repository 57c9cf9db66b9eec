import { ArrowUp, Pencil, Plus, X } from 'lucide-react'
import { useState } from 'react'
import type {
  ExperimentChange,
  ExperimentForm,
  ExperimentList,
  ExperimentStep,
} from '../../../contract/chaos-experiment.ts'
import { Button, IconButton } from '../../design/index.ts'
import { StepForm } from './StepForm.tsx'
import { suggestStepName, stepText } from './step-text.ts'
import styles from './ExperimentPanel.module.css'

const ADD: Record<ExperimentList, string> = {
  probes: 'Add a probe',
  method: 'Add an action',
  rollbacks: 'Add a rollback',
}

/** The activities of one part of an experiment, in order. */
export function StepList({
  list,
  form,
  isLocked,
  onChange,
}: {
  list: ExperimentList
  form: ExperimentForm
  isLocked: boolean
  onChange(change: ExperimentChange): void
}) {
  /** The index of the step being edited. For a new one, it is the list's length. */
  const [open, setOpen] = useState<number | null>(null)
  const steps = form[list]
  const save = (at: number) => (step: ExperimentStep) => {
    const taken = [...form.probes, ...form.method, ...form.rollbacks]
      .filter((other) => other !== steps[at])
      .map(({ name }) => name)
    const name = step.name === steps[at]?.name ? step.name : suggestStepName(step, taken)
    onChange({
      list,
      at,
      step: { ...step, name, ...(step.kind === 'fault' && step.id === '' ? { id: name } : {}) } as ExperimentStep,
    })
    setOpen(null)
  }
  const describe = (at: number) => (
    <StepForm
      key={at}
      isProbe={list === 'probes'}
      step={steps[at] ?? null}
      faults={form.method.flatMap((step) => (step.kind === 'fault' ? [step.id] : []))}
      onSave={save(at)}
      onCancel={() => setOpen(null)}
    />
  )
  return (
    <>
      {steps.length > 0 && (
        <ol className={styles.steps}>
          {steps.map((step, at) => (
            <li key={`${at} ${step.name}`}>
              {open === at ? (
                describe(at)
              ) : (
                <>
                  <div className={styles.what}>
                    <b>{step.name}</b>
                    <p>{stepText(step)}</p>
                  </div>
                  {at > 0 && (
                    <IconButton
                      size="sm"
                      label={`Move ${step.name} up`}
                      isDisabled={isLocked}
                      onPress={() => onChange({ list, from: at, to: at - 1 })}
                    >
                      <ArrowUp aria-hidden />
                    </IconButton>
                  )}
                  {step.kind !== 'other' && (
                    <IconButton
                      size="sm"
                      label={`Change ${step.name}`}
                      isDisabled={isLocked}
                      onPress={() => setOpen(at)}
                    >
                      <Pencil aria-hidden />
                    </IconButton>
                  )}
                  <IconButton
                    size="sm"
                    label={`Remove ${step.name}`}
                    isDisabled={isLocked}
                    onPress={() => {
                      setOpen(null)
                      onChange({ list, at, step: null })
                    }}
                  >
                    <X aria-hidden />
                  </IconButton>
                </>
              )}
            </li>
          ))}
        </ol>
      )}
      {open === steps.length ? (
        describe(open)
      ) : (
        <Button size="sm" icon={<Plus aria-hidden />} isDisabled={isLocked} onPress={() => setOpen(steps.length)}>
          {ADD[list]}
        </Button>
      )}
    </>
  )
}
