import { useState } from 'react'
import type { Expectation, ExperimentStep } from '../../../contract/chaos-experiment.ts'
import { getDefaultUrl } from '../../lab/stores/addresses.ts'
import { useRun } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { FaultForm } from '../faults/FaultForm.tsx'
import { faultToDraft, emptyDraft } from '../faults/fields.ts'
import { NumberField, SelectField, TextField, type Choice } from '../parts/fields.tsx'
import styles from './ExperimentPanel.module.css'

const ACTIONS: readonly Choice[] = [
  { id: 'fault', title: 'Inject a fault' },
  { id: 'clear', title: 'Clear a fault' },
  { id: 'crash', title: 'Crash a service' },
  { id: 'stop', title: 'Stop a service' },
  { id: 'restart', title: 'Restart a service' },
  { id: 'requests', title: 'Send requests' },
  { id: 'wait', title: 'Wait' },
]
const EXPECTATIONS: readonly Choice[] = [
  { id: 'status', title: 'a status' },
  { id: 'json', title: 'a value in its JSON' },
  { id: 'text', title: 'a pattern' },
]
const METHODS: readonly Choice[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].map((id) => ({ id, title: id }))

type Values = Record<string, string>

/** Returns the fields' text. Fields that the step does not use have their initial values. */
function valuesOf(step: ExperimentStep | null, address: string): Values {
  const begin: Values = {
    name: step?.name ?? '',
    pause: step?.pause ? String(step.pause) : '',
    method: 'GET',
    url: address,
    within: '1',
    is: 'status',
    status: '200',
    path: '$.',
    value: '',
    pattern: '',
    times: '10',
    every: '1',
    seconds: '5',
  }
  if (step === null) return begin
  const { name: _name, pause: _pause, kind: _kind, ...own } = step
  const expects = step.kind === 'probe' ? step.expects : {}
  return {
    ...begin,
    ...texts(own),
    ...texts(expects),
    ...(step.kind === 'probe' && step.within === null ? { within: '' } : {}),
  }
}

const texts = (given: object): Values =>
  Object.fromEntries(
    Object.entries(given).flatMap(([key, value]) =>
      value === null || typeof value === 'object' ? [] : [[key, String(value)]],
    ),
  )

/** A form for one activity of an experiment. */
export function StepForm({
  isProbe,
  step,
  faults,
  onSave,
  onCancel,
}: {
  isProbe: boolean
  /** The step to edit; null for a new one. */
  step: ExperimentStep | null
  /** Ids of the faults in the method, which a step may clear. */
  faults: readonly string[]
  onSave(step: ExperimentStep): void
  onCancel(): void
}) {
  const lab = useRun((run) => run.lab)
  const services = (lab?.services ?? []).map(({ name }) => ({ id: name, title: name }))
  const [kind, setKind] = useState<string>(isProbe ? 'probe' : (step?.kind ?? 'fault'))
  const [values, setValues] = useState(() => valuesOf(step, getDefaultUrl(lab)))
  const set = (key: string) => (value: string) => setValues({ ...values, [key]: value })
  const text = (key: string, label: string, more: object = {}) => (
    <TextField label={label} value={values[key] ?? ''} onChange={set(key)} {...more} />
  )
  const number = (key: string, label: string, unit: string, more: object = {}) => (
    <NumberField label={label} unit={unit} value={values[key] ?? ''} onChange={set(key)} {...more} />
  )
  const seen = (key: string, otherwise: string) => values[key] || otherwise
  const common = { name: values['name'] ?? '', pause: Number(values['pause']) || 0 }
  const service = seen('service', services[0]?.id ?? '')
  const id = seen('id', faults[0] ?? '')

  const save = () => {
    const request = { method: values['method']!, url: values['url']!.trim() }
    switch (kind) {
      case 'probe':
        return onSave({
          ...common,
          kind,
          ...request,
          within: Number(values['within']) || null,
          expects: expectationOf(values, step),
        })
      case 'clear':
        return onSave({ ...common, kind, id })
      case 'requests':
        return onSave({
          ...common,
          kind,
          ...request,
          times: Number(values['times']) || 1,
          every: Number(values['every']) || 0,
        })
      case 'wait':
        return onSave({ ...common, kind, seconds: Number(values['seconds']) || 0 })
      default:
        return onSave({ ...common, kind: kind as 'crash', service })
    }
  }
  const submit = step === null ? 'Add' : 'Save'
  const request = (
    <>
      <SelectField label="Method" value={values['method']!} onChange={set('method')} choices={METHODS} />
      {text('url', 'Address', { mono: true })}
    </>
  )
  const own = (
    <>
      {!isProbe && <SelectField label="Action" value={kind} onChange={setKind} choices={ACTIONS} />}
      {text('name', 'Name', { placeholder: 'generated automatically' })}
      {!isProbe && kind !== 'wait' && number('pause', 'Then wait', 's', { placeholder: '0' })}
    </>
  )
  if (kind === 'fault') {
    return (
      <div className={styles.step} role="group" aria-label="Action">
        <div className={styles.fields}>{own}</div>
        <FaultForm
          begin={step?.kind === 'fault' ? faultToDraft(step.spec, step.scope) : emptyDraft('latency')}
          submit={submit}
          onArm={(spec, scope) => onSave({ ...common, kind, id: step?.kind === 'fault' ? step.id : '', spec, scope })}
        />
        <Button size="sm" variant="quiet" onPress={onCancel}>
          Cancel
        </Button>
      </div>
    )
  }
  return (
    <form
      className={styles.step}
      aria-label={isProbe ? 'Probe' : 'Action'}
      onSubmit={(event) => {
        event.preventDefault()
        save()
      }}
    >
      <div className={styles.fields}>
        {own}
        {(kind === 'probe' || kind === 'requests') && request}
        {kind === 'probe' && (
          <>
            <SelectField
              label="Must return"
              value={values['is']!}
              onChange={set('is')}
              choices={
                step?.kind === 'probe' && step.expects.is === 'other'
                  ? [...EXPECTATIONS, { id: 'other', title: 'what the file says' }]
                  : EXPECTATIONS
              }
            />
            {values['is'] === 'status' && number('status', 'Status', '')}
            {values['is'] === 'json' && (
              <>
                {text('path', 'JSONPath', { mono: true })}
                {text('value', 'Value', { mono: true })}
              </>
            )}
            {values['is'] === 'text' && text('pattern', 'Pattern', { mono: true })}
            {number('within', 'Within', 's', { placeholder: '30' })}
          </>
        )}
        {kind === 'clear' && (
          <SelectField
            label="Fault"
            value={id}
            onChange={set('id')}
            choices={(faults.length > 0 ? faults : [id]).map((one) => ({
              id: one,
              title: one || 'none in the method',
            }))}
          />
        )}
        {['crash', 'stop', 'restart'].includes(kind) && (
          <SelectField label="Service" value={service} onChange={set('service')} choices={services} />
        )}
        {kind === 'requests' && (
          <>
            {number('times', 'How many', '')}
            {number('every', 'One every', 's')}
          </>
        )}
        {kind === 'wait' && number('seconds', 'For', 's')}
      </div>
      <div className={styles.buttons}>
        <Button type="submit" size="sm" isDisabled={kind === 'clear' && id === ''}>
          {submit}
        </Button>
        <Button size="sm" variant="quiet" onPress={onCancel}>
          Cancel
        </Button>
      </div>
    </form>
  )
}

/** `paid` is a string, but `3` and `true` are not. Quotes make them strings. */
function expectationOf({ is, status, path, value, pattern }: Values, step: ExperimentStep | null): Expectation {
  if (is === 'status') return { is, status: Number(status) || 200 }
  if (is === 'text') return { is, pattern: pattern! }
  if (is === 'other' && step?.kind === 'probe') return step.expects
  return {
    is: 'json',
    path: path!.trim(),
    value: /^(-?\d+(\.\d+)?|true|false|null|".*")$/.test(value!.trim())
      ? (JSON.parse(value!) as string)
      : value!.trim(),
  }
}
