import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { isKillByFault, type LabEvent } from '../../../contract/events.ts'
import { useLessonStores, useRun } from '../../lab/index.ts'
import { bytesText, clockText, describeEvent, durationText, whoText } from '../../../views/reducers/index.ts'
import { Button, IconButton } from '../../design/index.ts'
import { prettyPrintJson } from '../http/pretty-json.ts'
import { readStop, stopLike } from '../shared-state/breakpoint-text.ts'
import { LongText } from '../parts/LongText.tsx'
import { SHOWN_CHARS } from '../parts/shown-chars.ts'
import { withManualLinks } from '../../design/manual-links.tsx'
import { OpenFile } from '../parts/OpenFile.tsx'
import styles from './EventsPanel.module.css'
import { DebugButton } from '../parts/DebugButton.tsx'

/** All fields of an event. Everything is rendered as text, whatever a service has put into it. */
export function EventDetails({ event, onClose }: { event: LabEvent; onClose(): void }) {
  return (
    <section className={styles.details} aria-label={`Event ${event.seq}`}>
      <header>
        <h3>{describeEvent(event)}</h3>
        <IconButton size="sm" label="Close the details" onPress={onClose}>
          <X aria-hidden />
        </IconButton>
      </header>
      {(event.kind === 'problem' || event.kind === 'process.blocked' || event.kind === 'thread.switch') &&
        event.file !== undefined && (
          <OpenFile seq={event.seq} process={event.process} file={event.file} line={event.line ?? 1} />
        )}
      {(RUNS_CODE.test(event.kind) || isKillByFault(event)) && <DebugButton seq={event.seq} />}
      <StopAtNext event={event} />
      <dl>
        <Row name="event">{`${event.seq}, ${event.kind}`}</Row>
        <Row name="time">
          {clockText(event.t)} ({durationText(event.t)})
        </Row>
        {Object.entries(event)
          .filter(([key, value]) => !COMMON.has(key) && value !== undefined)
          .map(([key, value]) => (
            <Row key={key} name={key}>
              <Value name={key} text={text(key, value)} />
            </Row>
          ))}
      </dl>
    </section>
  )
}

/** Makes the run pause at the next event like this one. */
function StopAtNext({ event }: { event: LabEvent }) {
  const { run } = useLessonStores()
  const canStop = useRun((state) => state.canGoBack)
  const words = stopLike(event)
  const at = readStop(words)
  if (!canStop || at === null) return null
  return (
    <Button size="sm" variant="quiet" onPress={() => run.getState().stopAt({ words, at })}>
      Stop at the next “{words}”
    </Button>
  )
}

/** The kinds of events that the learner's code has handled or caused. */
const RUNS_CODE = /^(http\.|bus\.(produce|deliver)|function\.start|process\.(exit|blocked|breakpoint)|std|problem)/

const COMMON = new Set(['seq', 't', 'kind'])

const Value = ({ name, text }: { name: string; text: string }) =>
  text.length > SHOWN_CHARS ? <LongText name={`${name}.txt`} text={text} label={name} /> : withManualLinks(text)

function Row({ name, children }: { name: string; children: ReactNode }) {
  return (
    <>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </>
  )
}

function text(key: string, value: unknown): string {
  if ((key === 'sent' || key === 'since') && typeof value === 'number') return clockText(value)
  if (key === 'headers' && Array.isArray(value)) return value.map(([name, v]) => `${name}: ${v}`).join('\n') || 'none'
  if (key === 'body' && isBody(value))
    return value.size === 0 ? 'empty' : `${prettyPrintJson(value.text)}\n(${bytesText(value.size)})`
  if (ENDS.has(key) && typeof value === 'string') return whoText(value) || '\u2013'
  if (value === '') return '\u2013'
  return typeof value === 'object' ? JSON.stringify(value, null, 2) : String(value)
}

/** Fields that contain the name of a process. */
const ENDS: ReadonlySet<string> = new Set(['process', 'from', 'to'])

const isBody = (value: unknown): value is { text: string; size: number } =>
  typeof value === 'object' && value !== null && 'text' in value && 'size' in value
