import { ChartNoAxesGantt, Copy, Filter, FilterX, History, X } from 'lucide-react'
import { useLessonStores } from '../../lab/index.ts'
import { clockText, parseLogFields, findEntryRequest, traces, type LogEntry } from '../../../views/reducers/index.ts'
import { Button, IconButton, plainToast } from '../../design/index.ts'
import { tryCopy } from '../../shared/clipboard.ts'
import { useLogName, useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { LongText } from '../parts/LongText.tsx'
import styles from './LogsPanel.module.css'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

/** The selected entry as the service wrote it, its fields, and the way to its request. */
export function EntryDetails({
  entry,
  moment,
  onFilter,
  onClose,
}: {
  entry: LogEntry
  moment: Moment
  onFilter(name: string, value: string, sign?: '-'): void
  onClose(): void
}) {
  const { ui } = useLessonStores()
  const log = useLogName(moment)
  const view = useWholeView(traces, moment)
  const request = useKeyedMemo(
    () => findEntryRequest(entry, view, moment.events),
    [entry, view, view.version, moment.events],
  )
  const fields = [...(entry.level === null ? [] : [{ name: 'level', value: entry.level }]), ...parseLogFields(entry)]
  return (
    <section className={styles.details} aria-label="The selected entry">
      <header>
        <span>
          <b>{entry.process}</b> at {clockText(entry.t)}
        </span>
        {request !== null && (
          <Button
            size="sm"
            variant="quiet"
            icon={<ChartNoAxesGantt aria-hidden />}
            onPress={() => ui.getState().showTrace({ span: request.id, log })}
          >
            {request.name || 'Its request'}
          </Button>
        )}
        <Button
          size="sm"
          variant="quiet"
          icon={<History aria-hidden />}
          onPress={() => ui.getState().select(entry.seq, entry.t)}
        >
          This moment
        </Button>
        <Button size="sm" variant="quiet" icon={<Copy aria-hidden />} onPress={() => void copy(entry.text)}>
          Copy
        </Button>
        <IconButton size="sm" label="Close the entry" className={styles.close!} onPress={onClose}>
          <X aria-hidden />
        </IconButton>
      </header>
      <div aria-live="polite">
        <LongText
          text={entry.text}
          name={`${entry.process}.log`}
          className={styles.raw}
          label="The entry as the service wrote it"
        />
      </div>
      {fields.length > 0 && (
        <table className={styles.fields}>
          <tbody>
            {fields.map(({ name, value }, i) => (
              <tr key={i}>
                <th scope="row">{name}</th>
                <td>{value}</td>
                <td>
                  <IconButton size="sm" label={`Only entries with this ${name}`} onPress={() => onFilter(name, value)}>
                    <Filter aria-hidden />
                  </IconButton>
                  <IconButton
                    size="sm"
                    label={`Exclude entries with this ${name}`}
                    onPress={() => onFilter(name, value, '-')}
                  >
                    <FilterX aria-hidden />
                  </IconButton>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}

async function copy(text: string): Promise<void> {
  plainToast((await tryCopy(text)) ? 'Copied the entry as the service wrote it.' : 'The clipboard is not available.')
}
