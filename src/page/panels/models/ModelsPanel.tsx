import { BrainCircuit } from 'lucide-react'
import { useMemo, useState } from 'react'
import type { ModelCard } from '../../../contract/model-card.ts'
import { useRun } from '../../lab/index.ts'
import { countText, modelRuns, buildModelViews, traces, getTruthReducer } from '../../../views/reducers/index.ts'
import type { ModelView } from '../../../views/reducers/index.ts'
import { Crosshairs } from '../charts/crosshair.tsx'
import { useMoment, useWholeView, wholeView, type Moment } from '../../workbench/time/moment.ts'
import { Chips, SelectField } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useAtPace } from '../parts/use-at-pace.ts'
import { ModelSection } from './ModelSection.tsx'
import { Predictions, runsUpTo } from './Predictions.tsx'
import styles from './models.module.css'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

/** How often the numbers change at most, in ms. */
const PACE = 500
const NO_CARDS: readonly ModelCard[] = []

type View = 'predictions' | 'versions'

/**
 * The models of the lab: their latest predictions, what happened in truth, which version answers, and how far the
 * inputs have drifted from the training data.
 */
export function ModelsPanel() {
  const latest = useMoment()
  const moment = useAtPace(latest, latest.live ? PACE : 0)
  const models = useModels(moment)
  const [chosen, setChosen] = useState('')
  const [view, setView] = useState<View>('predictions')
  const model =
    models.find(({ name }) => name === chosen) ??
    models.find(({ versions }) => versions.some(({ runs }) => runs.length > 0)) ??
    models[0]
  const runs = useKeyedMemo(() => (model ? runsUpTo(model, moment) : []), [model, moment.count])
  const predictions = useMemo(
    () => model && runs.length > 0 && <Predictions model={model} runs={runs} moment={moment} />,
    [model, runs, moment],
  )
  if (model === undefined) return <NoPredictions />
  const rows = runs.reduce((sum, { run }) => sum + run.rows, 0)
  return (
    <section className={styles.panel} aria-label={model.name}>
      <div className={styles.toolbar}>
        {models.length === 1 ? (
          <h2>{model.name}</h2>
        ) : (
          <SelectField
            label="Model"
            hideLabel
            value={model.name}
            onChange={setChosen}
            choices={models.map(({ name }) => ({ id: name, title: name }))}
          />
        )}
        <Chips
          label="View"
          choices={[
            { id: 'predictions', title: 'Predictions' },
            { id: 'versions', title: 'Versions and charts' },
          ]}
          pressed={(id) => id === view}
          onToggle={(id) => setView(id as View)}
        />
        {runs.length > 0 && (
          <span className={styles.count}>{`${countText(rows, 'row')} in ${countText(runs.length, 'run')}`}</span>
        )}
      </div>
      {view === 'predictions' ? (
        predictions || (
          <div className={styles.rest}>
            <NoPredictions />
          </div>
        )
      ) : (
        <Crosshairs>
          <ModelSection key={model.name} model={model} moment={moment} />
        </Crosshairs>
      )}
    </section>
  )
}

const NoPredictions = () => (
  <NothingYet
    icon={<BrainCircuit />}
    title="No predictions yet"
    meanwhile="Predictions appear here when a service runs a model."
  >
    Run the lab and send requests to see what its models predict.
  </NothingYet>
)

function useModels(moment: Moment): ModelView[] {
  const cards = useRun((run) => run.lab?.models) ?? NO_CARDS
  const [runs, calls] = [useWholeView(modelRuns, moment), useWholeView(traces, moment)]
  return useKeyedMemo(
    () =>
      buildModelViews({
        runs,
        traces: calls,
        events: moment.events,
        cards,
        truthOf: ({ truth }) => truth && wholeView(getTruthReducer(truth), moment.events),
      }),
    [cards, moment.events, moment.version],
  )
}
