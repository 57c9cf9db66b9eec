import { Inbox } from 'lucide-react'
import type { KeyboardEvent } from 'react'
import { bytesText, clockText, durationText, type BrokerView, type Message } from '../../../views/reducers/index.ts'
import { EmptyState, Mark } from '../../design/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { useRowHeight } from '../parts/row-height.ts'
import { indexAfterKey, VirtualList } from '../parts/VirtualList.tsx'
import { describeMessageOutcome, formatMessageLocation, MESSAGE_STATE_LABELS } from './broker-terms.ts'
import { listPendingReaders } from './lag.ts'
import styles from './BusPanel.module.css'

/** The messages of a broker, oldest first, each with its history in a line. */
export function Messages({
  broker,
  list,
  selected,
  filtered,
  dead,
  moment,
  onSelect,
}: {
  broker: BrokerView
  list: readonly Message[]
  selected: number | null
  filtered: boolean
  dead: boolean
  moment: Moment
  onSelect(message: Message | null): void
}) {
  const rowHeight = useRowHeight()
  if (list.length === 0) {
    const [title, words] = filtered
      ? ['No results', 'Clear the filters above.']
      : dead
        ? ['No dead letters', 'Messages that no consumer could handle, and lost messages, appear here.']
        : ['No messages yet', 'Published messages appear here.']
    return (
      <EmptyState icon={<Inbox />} title={title}>
        {words}
      </EmptyState>
    )
  }
  const at = list.findIndex((message) => message.id === selected)
  const onKey = (event: KeyboardEvent) => {
    const to = indexAfterKey(event.key, at, list.length)
    if (event.key === 'Escape') onSelect(null)
    else if (to === undefined) return
    else onSelect(list[to] ?? null)
    event.preventDefault()
  }
  return (
    <VirtualList
      label="Messages"
      role="listbox"
      items={list}
      height={() => rowHeight}
      layout={String(rowHeight)}
      follow={moment.live}
      onKey={onKey}
      reveal={at}
      {...(at >= 0 ? { activeId: `bus-message-${list[at]!.id}` } : {})}
      row={(message, index) => (
        <Row
          message={message}
          awaited={listPendingReaders(broker, message)}
          position={index + 1}
          size={list.length}
          selected={message.id === selected}
          onSelect={onSelect}
        />
      )}
    />
  )
}

function Row({
  message,
  awaited,
  position,
  size,
  selected,
  onSelect,
}: {
  message: Message
  /** Readers that are behind the one which has finished with it. */
  awaited: string[]
  position: number
  size: number
  selected: boolean
  onSelect(message: Message): void
}) {
  const { meaning } = MESSAGE_STATE_LABELS[message.state]
  const last = message.steps.at(-1)!
  const delivered = message.steps.find((step) => step.kind === 'delivered')
  // Selects on mouse down, as list boxes do. When the list has just left its end, its rows get new elements, so the
  // press and the release could hit different ones.
  const choose = () => onSelect(message)
  return (
    <div
      id={`bus-message-${message.id}`}
      role="option"
      aria-selected={selected}
      aria-posinset={position}
      aria-setsize={size}
      className={styles.row}
      data-testid="bus-message"
      onMouseDown={choose}
      onClick={choose}
    >
      <time>{clockText(message.t)}</time>
      <code className={styles.place} title={formatMessageLocation(message)}>
        {formatMessageLocation(message)}
      </code>
      {message.key !== null && <span className={styles.key}>{message.key}</span>}
      <span className={styles.text} title={message.body.text.slice(0, 500)}>
        {message.body.size === 0 ? bytesText(0) : message.body.text}
      </span>
      {awaited.length > 0 ? (
        <span className={styles.outcome} title={`Already ${describeMessageOutcome(message)}`}>
          <Mark meaning="degraded" />
          waiting for {awaited.join(', ')}
        </span>
      ) : (
        <span className={styles.outcome}>
          {meaning !== null && <Mark meaning={meaning} />}
          {describeMessageOutcome(message)}
          {delivered && message.attempts > 1 && `, attempt ${message.attempts}`}
          {last.t > message.t && <span className={styles.took}> +{durationText(last.t - message.t)}</span>}
        </span>
      )}
    </div>
  )
}
