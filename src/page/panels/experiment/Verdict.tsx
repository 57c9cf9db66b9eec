import { Download, History } from 'lucide-react'
import type { Deviation } from '../../../contract/chaos-experiment.ts'
import { useLessonStores, useRun, type ExperimentsState } from '../../lab/index.ts'
import { publishedOf } from '../../lab/stores/lesson-stores.ts'
import { clockText, withSeconds } from '../../../views/reducers/index.ts'
import { Button, Mark, NOT_LOADED, plainToast, saveAs } from '../../design/index.ts'
import { findProbedEvent } from './step-text.ts'
import styles from './ExperimentPanel.module.css'

/** The result of an experiment in words, with the moments at which a probe deviated. */
export function Verdict({
  outcome: { file, runId, verdict, journal },
}: {
  outcome: NonNullable<ExperimentsState['outcome']>
}) {
  const { held, text, deviations } = verdict
  const stores = useLessonStores()
  // [PG22] A journal repeats its experiment, with the headers of its requests.
  const save = async () => {
    const { textWithoutSecrets } = await import('../../shared/secrets/stores/files.ts')
    const name = file.replace(/^.*\//, '').replace(/\.\w+$/, '')
    const safe = textWithoutSecrets(journal, stores.workspace.getState().files, publishedOf(stores))
    saveAs(`${name}-journal.json`, safe, 'application/json')
  }
  return (
    <section aria-label="Result" className={styles.verdict} data-held={held}>
      <p role="status">
        <Mark meaning={held ? 'healthy' : 'failed'} size={10} /> {text}.
      </p>
      {deviations.length > 0 && (
        <ul>
          {deviations.map((deviation) => (
            <Moment key={`${deviation.when} ${deviation.at}`} runId={runId} deviation={deviation} />
          ))}
        </ul>
      )}
      <Button
        size="sm"
        variant="quiet"
        icon={<Download aria-hidden />}
        onPress={() => void save().catch(() => plainToast(NOT_LOADED))}
      >
        Save the journal
      </Button>
    </section>
  )
}

function Moment({ runId, deviation }: { runId: string; deviation: Deviation }) {
  const { run, ui } = useLessonStores()
  const isThere = useRun((state) => state.runId === runId)
  const show = () => {
    const event = findProbedEvent(run.getState().events, deviation)
    ui.getState().backToNow()
    if (event === undefined) ui.getState().setCursor(deviation.at)
    else ui.getState().select(event.seq, event.t)
  }
  return (
    <li>
      <span>
        {deviation.when === 'during' ? 'During the method, ' : ''}
        {deviation.probe} {withSeconds(deviation.saw)}
      </span>
      {isThere && (
        <Button size="sm" icon={<History aria-hidden />} onPress={show}>
          Show {clockText(deviation.at)}
        </Button>
      )}
    </li>
  )
}
