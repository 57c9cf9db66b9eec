import { Send } from 'lucide-react'
import { useState } from 'react'
import type { BusMessage } from '../../../contract/bus.ts'
import type { BrokerView } from '../../../views/reducers/index.ts'
import { Button, Kbd } from '../../design/index.ts'
import { headersText, parseHeaders } from '../http/headers.ts'
import { CodeField } from '../parts/CodeField.tsx'
import { TextField } from '../parts/fields.tsx'
import { listPublishChannels } from './channels.ts'
import { BROKER_TERMS } from './broker-terms.ts'
import styles from './BusPanel.module.css'

/** A form for publishing a message. */
export function PublishForm({
  broker,
  from,
  disabledWhy,
  onSend,
}: {
  broker: BrokerView
  from: BusMessage
  disabledWhy: string
  onSend(message: BusMessage): void
}) {
  const [channel, setChannel] = useState(from.channel)
  const [routing, setRouting] = useState(from.routing ?? '')
  const [key, setKey] = useState(from.key ?? '')
  const [partition, setPartition] = useState(from.partition === undefined ? '' : String(from.partition))
  const [headers, setHeaders] = useState(headersText(from.headers))
  const [body, setBody] = useState(from.body)
  const [problem, setProblem] = useState('')
  const words = BROKER_TERMS[broker.system]
  const kafka = broker.system === 'kafka'
  const rabbit = broker.system === 'rabbitmq'

  const send = () => {
    const parsed = parseHeaders(headers)
    const wrong =
      parsed.problem ||
      (channel === '' && !rabbit ? `Enter a ${words.channel.toLowerCase()}.` : '') ||
      (partition !== '' && !/^\d+$/.test(partition) ? 'Partitions are numbered from 0.' : '')
    setProblem(wrong)
    if (wrong !== '') return
    onSend({
      channel,
      body,
      headers: parsed.headers,
      key: kafka && key !== '' ? key : null,
      ...(rabbit ? { routing } : {}),
      ...(kafka && partition !== '' ? { partition: Number(partition) } : {}),
    })
  }
  return (
    <form
      className={styles.publish}
      aria-label="Publish a message"
      onSubmit={(e) => {
        e.preventDefault()
        if (disabledWhy === '') send()
      }}
    >
      <TextField label={words.channel} value={channel} onChange={setChannel} list="bus-channels" mono autoFocus />
      <datalist id="bus-channels">
        {listPublishChannels(broker).map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      {rabbit && <TextField label={words.routing} value={routing} onChange={setRouting} mono />}
      {kafka && <TextField label="Key" value={key} onChange={setKey} mono placeholder="none" />}
      {kafka && (
        <TextField
          label="Partition"
          value={partition}
          onChange={setPartition}
          placeholder="by key"
          inputMode="numeric"
        />
      )}
      <div className={styles.wide}>
        <CodeField label="Payload" rows={3} value={body} onChange={(e) => setBody(e.target.value)} />
      </div>
      <details className={styles.wide}>
        <summary>
          Headers <span>{headers.split('\n').filter((line) => line.trim() !== '').length || 'none'}</span>
        </summary>
        <CodeField
          label="One per line, as name: value"
          rows={2}
          value={headers}
          onChange={(e) => setHeaders(e.target.value)}
        />
      </details>
      <div className={styles.send}>
        <Button type="submit" size="sm" variant="primary" icon={<Send aria-hidden />} isDisabled={disabledWhy !== ''}>
          Publish
        </Button>
        {problem !== '' ? (
          <span role="alert" className={styles.problem}>
            {problem}
          </span>
        ) : (
          <span className={styles.why}>{disabledWhy === '' ? <Kbd keys="Enter" /> : disabledWhy}</span>
        )}
      </div>
    </form>
  )
}
