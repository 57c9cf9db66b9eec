import { Mailbox, Send } from 'lucide-react'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { BusMessage } from '../../../contract/bus.ts'
import { useLessonStores } from '../../lab/index.ts'
import { bus, type BrokerView, type Lane, type Message } from '../../../views/reducers/index.ts'
import { Button, classes } from '../../design/index.ts'
import { useLabStatus, useMoment, useView, type Moment } from '../../workbench/time/moment.ts'
import { Chips, fieldStyles, SelectField } from '../parts/fields.tsx'
import { NothingYet } from '../parts/NothingYet.tsx'
import { defaultMessage } from './channels.ts'
import { LaneStrip } from './LaneStrip.tsx'
import { Lanes } from './Lanes.tsx'
import { MessageDetails } from './MessageDetails.tsx'
import { Messages } from './Messages.tsx'
import { PublishForm } from './PublishForm.tsx'
import { ReplayForm } from './ReplayForm.tsx'
import { BROKER_TERMS } from './broker-terms.ts'
import styles from './BusPanel.module.css'

/** The messages in the lab's brokers with their consumers and histories, at the moment in view. */
export function BusPanel() {
  const moment = useMoment()
  const view = useView(bus, moment)
  const [chosen, setChosen] = useState('')
  const brokers = [...view.brokers.values()]
  const broker = view.brokers.get(chosen) ?? brokers[0]
  if (broker === undefined) {
    return (
      <NothingYet
        icon={<Mailbox />}
        title="No messages yet"
        meanwhile="Topics, queues and messages appear here as soon as the broker has them."
      >
        Run the lab to see its topics, queues and messages.
      </NothingYet>
    )
  }
  return (
    <Bus
      key={broker.name}
      broker={broker}
      brokers={brokers.map(({ name }) => name)}
      choose={setChosen}
      moment={moment}
    />
  )
}

type Tab = 'lanes' | 'messages' | 'dead'
type Form = { kind: 'publish'; from: BusMessage; nonce: number } | { kind: 'replay'; lane: Lane; queue: string } | null

function Bus({
  broker,
  brokers,
  choose,
  moment,
}: {
  broker: BrokerView
  brokers: string[]
  choose(name: string): void
  moment: Moment
}) {
  const { run } = useLessonStores()
  const status = useLabStatus(moment)
  const [tab, setTab] = useState<Tab>('messages')
  const [text, setText] = useState('')
  const [selected, setSelected] = useState<number | null>(null)
  const [laneId, setLaneId] = useState('')
  const lane = broker.lanes.get(laneId)
  const [form, setForm] = useState<Form>(null)
  const dead = broker.list.filter(isDead)
  const message = selected === null ? undefined : broker.messages.get(selected)
  const wanted = text.trim().toLowerCase()
  const list = (tab === 'dead' ? dead : broker.list).filter(
    (message) =>
      (lane === undefined || message.lanes.includes(lane.id)) && (wanted === '' || searched(message).includes(wanted)),
  )
  const shown = message !== undefined && tab !== 'lanes'
  const panel = useRef<HTMLDivElement>(null)
  /** Focus the list again, so that the learner can choose the next message. */
  const close = () => {
    flushSync(() => setSelected(null))
    panel.current?.querySelector<HTMLElement>('[role="listbox"]')?.focus()
  }
  const opened = useRef(0)
  const publish = (from: BusMessage) => {
    setSelected(null)
    setForm({ kind: 'publish', from, nonce: ++opened.current })
  }
  return (
    <div ref={panel} className={styles.panel}>
      <div className={classes(styles.toolbar, shown && styles.under)}>
        {brokers.length > 1 && (
          <SelectField
            label="Broker"
            hideLabel
            value={broker.name}
            onChange={choose}
            choices={brokers.map((id) => ({ id, title: id }))}
          />
        )}
        <Chips
          label="View"
          choices={[
            { id: 'messages', title: `Messages ${broker.list.length}` },
            { id: 'dead', title: `Dead ${dead.length}` },
            { id: 'lanes', title: BROKER_TERMS[broker.system].lanes },
          ]}
          pressed={(id) => id === tab}
          onToggle={(id) => setTab(id as Tab)}
        />
        {tab !== 'lanes' && (
          <input
            className={`${fieldStyles.input} ${fieldStyles.grow}`}
            type="search"
            aria-label="Filter the messages"
            placeholder="Filter"
            value={text}
            onChange={(e) => setText(e.target.value)}
          />
        )}
        <span className={styles.action}>
          <Button
            size="sm"
            icon={<Send aria-hidden />}
            onPress={() => (form?.kind === 'publish' ? setForm(null) : publish(defaultMessage(broker)))}
          >
            Publish{'\u2026'}
          </Button>
        </span>
      </div>
      {form?.kind === 'publish' && (
        <PublishForm
          key={form.nonce}
          broker={broker}
          from={form.from}
          disabledWhy={status.why}
          onSend={(sent) => run.getState().send({ type: 'publish', process: broker.name, message: sent })}
        />
      )}
      {form?.kind === 'replay' && (
        <ReplayForm
          lane={form.lane}
          queue={form.queue}
          disabledWhy={status.why}
          onClose={() => setForm(null)}
          onReplay={(from) => {
            run.getState().send({ type: 'replay', process: broker.name, from })
            setForm(null)
          }}
        />
      )}
      {tab === 'lanes' ? (
        <Lanes broker={broker} moment={moment} replay={(lane, queue) => setForm({ kind: 'replay', lane, queue })} />
      ) : (
        <>
          <LaneStrip broker={broker} selected={laneId} onSelect={setLaneId} />
          <div className={styles.body}>
            <div className={styles.list}>
              <Messages
                broker={broker}
                list={list}
                selected={selected}
                filtered={wanted !== '' || lane !== undefined}
                dead={tab === 'dead'}
                moment={moment}
                onSelect={(one) => setSelected(one?.id ?? null)}
              />
            </div>
            {shown && (
              <MessageDetails
                message={message}
                until={moment.count}
                onClose={close}
                onAgain={() => publish(again(message))}
              />
            )}
          </div>
        </>
      )}
    </div>
  )
}

const isDead = ({ state }: Message): boolean => state === 'dead' || state === 'lost'
const searched = ({ channel, key, body, headers }: Message): string =>
  `${channel} ${key ?? ''} ${body.text} ${headers.join(' ')}`.toLowerCase()

const again = ({ channel, key, headers, body, partition, routing }: Message): BusMessage => ({
  channel,
  key,
  headers,
  body: body.text,
  ...(partition === null ? {} : { partition }),
  ...(routing === '' ? {} : { routing }),
})
