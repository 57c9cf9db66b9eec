import { FilePlus2, FlaskConical, Play } from 'lucide-react'
import { use } from 'react'
import { useStore } from 'zustand/react'
import type { ExperimentChange, ExperimentForm } from '../../../contract/chaos-experiment.ts'
import { canEdit, useLessonStores, useWorkspace, type ExperimentsStore } from '../../lab/index.ts'
import { Button, EmptyState } from '../../design/index.ts'
import { SelectField, SentenceField, TextField } from '../parts/fields.tsx'
import { TextWithLinks } from '../parts/TextWithLinks.tsx'
import { StepList } from './StepList.tsx'
import { Verdict } from './Verdict.tsx'
import { findUnclearedFaults } from './step-text.ts'
import styles from './ExperimentPanel.module.css'

/** Builds a chaos experiment as a Chaos Toolkit file, runs it on the lab and shows the result. */
export function ExperimentPanel() {
  const { experiments } = useLessonStores()
  return experiments === undefined ? null : <Experiments store={use(experiments())} />
}

function Experiments({ store }: { store: ExperimentsStore }) {
  const { workspace, ui } = useLessonStores()
  const state = useStore(store)
  // Updates the list and the form when a file changes, whoever edits it.
  useWorkspace(({ files }) => files)
  const isLocked = !useWorkspace(({ hold }) => canEdit(hold)) || state.running !== ''
  const files = state.files()
  const file = files.includes(state.chosen) ? state.chosen : files[0]
  const create = (
    <Button size="sm" icon={<FilePlus2 aria-hidden />} isDisabled={isLocked} onPress={state.begin}>
      New experiment
    </Button>
  )
  if (file === undefined) {
    return (
      <EmptyState icon={<FlaskConical />} title="No experiment yet" action={create}>
        An experiment states what must stay true, injects a fault, and checks whether it is still true.
      </EmptyState>
    )
  }
  const { form, problems } = state.read(file)
  const show = () => {
    workspace.getState().show(file)
    ui.getState().showSheet('code')
  }
  return (
    <div className={styles.panel}>
      <header className={styles.head}>
        <SelectField
          label="Experiment"
          hideLabel
          value={file}
          onChange={state.choose}
          choices={files.map((id) => ({ id, title: id }))}
        />
        {create}
        <Button size="sm" onPress={show}>
          Show the file
        </Button>
        <Button
          size="sm"
          variant="primary"
          icon={<Play aria-hidden />}
          isDisabled={problems.length > 0 || state.running !== ''}
          onPress={() => void state.run(file)}
        >
          Run the experiment
        </Button>
      </header>
      {state.running !== '' && (
        <p role="status" className={styles.underWay}>
          {state.lines.at(-1)?.trim() ?? 'Waiting for the lab'}
        </p>
      )}
      {state.problem !== '' && (
        <p role="alert" className={styles.problem}>
          <TextWithLinks origin="editor" text={state.problem} />
        </p>
      )}
      {state.outcome?.file === file && <Verdict outcome={state.outcome} />}
      {problems.length > 0 && (
        <ul className={styles.problem} aria-label="Problems">
          {problems.map((problem) => (
            <li key={`${problem.line} ${problem.key}`}>
              <TextWithLinks
                origin="editor"
                text={`${problem.file}:${problem.line}: ${problem.message}. ${problem.help}`}
              />
            </li>
          ))}
        </ul>
      )}
      {form !== null && (
        <Form key={file} form={form} isLocked={isLocked} onChange={(change) => state.change(file, change)} />
      )}
    </div>
  )
}

function Form({
  form,
  isLocked,
  onChange,
}: {
  form: ExperimentForm
  isLocked: boolean
  onChange(change: ExperimentChange): void
}) {
  const list = (name: 'probes' | 'method' | 'rollbacks') => (
    <StepList list={name} form={form} isLocked={isLocked} onChange={onChange} />
  )
  const left = findUnclearedFaults(form.method, form.rollbacks)
  const clear = (id: string) =>
    onChange({
      list: 'rollbacks',
      at: form.rollbacks.length,
      step: { name: `clear-${id}`, pause: 0, kind: 'clear', id },
    })
  return (
    <>
      <TextField
        label="Title"
        value={form.title}
        disabled={isLocked}
        onChange={(title) => onChange({ set: { title } })}
      />
      <SentenceField
        label="What you want to find out"
        value={form.description}
        disabled={isLocked}
        onChange={(description) => onChange({ set: { description } })}
      />
      <section aria-label="Steady state">
        <h3>Steady state</h3>
        <p className={styles.says}>Checked before and after the actions under “Method”.</p>
        <TextField
          label="What must hold"
          value={form.hypothesis}
          disabled={isLocked}
          onChange={(hypothesis) => onChange({ set: { hypothesis } })}
        />
        {form.probes.length === 0 && (
          <p className={styles.says}>
            Add a probe to test the steady state. Without one, the experiment checks nothing.
          </p>
        )}
        {list('probes')}
      </section>
      <section aria-label="Method">
        <h3>Method</h3>
        <p className={styles.says}>The actions to perform, in order.</p>
        {list('method')}
      </section>
      <section aria-label="Rollbacks">
        <h3>Rollbacks</h3>
        <p className={styles.says}>The actions that restore the lab.</p>
        {left.map((id) => (
          <p key={id} className={styles.left}>
            Nothing clears the fault {id}.{' '}
            <Button size="sm" isDisabled={isLocked} onPress={() => clear(id)}>
              Clear it here
            </Button>
          </p>
        ))}
        {list('rollbacks')}
        <label className={styles.always}>
          <input
            type="checkbox"
            checked={form.alwaysRollsBack}
            disabled={isLocked}
            onChange={(event) => onChange({ set: { alwaysRollsBack: event.target.checked } })}
          />
          Even if a probe gets no response
        </label>
      </section>
    </>
  )
}
