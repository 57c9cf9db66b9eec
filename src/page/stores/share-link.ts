import { isWire } from '../../contract/breakpoint.ts'
import { countAt } from '../../views/reducers/binary-search.ts'
import { DEFAULT_EPOCH, type LabEvent, type Lesson, type LinkMoment, type RunLink } from './contract.ts'
import { editsOf } from './files.ts'
import { commandsOf } from './run/past-run.ts'
import type { RunLinks, StorePorts } from './ports.ts'
import type { RunState } from './run/state.ts'
import type { UiState } from './ui.ts'

type Looked = Pick<UiState, 'cursor' | 'selectedSeq' | 'source'>
type Recorded = Pick<RunState, 'events' | 'clock' | 'began'>

/**
 * Whether a link to the current view is possible. The world of a check has none, because its commands alone cannot
 * replay it.
 */
export const canShare = ({ events, began }: Recorded, { source }: Looked): boolean =>
  source.kind === 'run' && began !== null && momentOf(events, { cursor: null, selectedSeq: null }) !== null

/** Returns the path of a link that replays this run and shows the moment in view. */
export async function shareOf(
  lesson: Lesson,
  run: Recorded,
  ui: Looked,
  ports: Pick<StorePorts, 'links'>,
): Promise<string> {
  const link = await runLinkOf(lesson, run, ui, ports)
  return (await ports.links()).writeLink(link)
}

export async function runLinkOf(
  lesson: Lesson,
  run: Recorded,
  ui: Looked,
  ports: Pick<StorePorts, 'links'>,
): Promise<RunLink> {
  const { events, clock, began } = run
  const at = momentOf(events, ui)
  if (began === null || at === null || ui.source.kind !== 'run') throw new Error('There is no run to link to yet.')
  // Read the commands first, because the log keeps growing.
  const commands = commandsOf(events)
  const links = await ports.links()
  return {
    lesson: lesson.id,
    start: links.digestOf(lesson.start),
    edits: editsOf(lesson.start, began.files),
    seed: began.seed,
    ...(began.epoch === DEFAULT_EPOCH ? {} : { epoch: began.epoch }),
    sandbox: links.sandbox,
    commands,
    until: Math.max(clock.now, events.at(-1)?.t ?? 0),
    moment: await asMoment(at, events, links),
  }
}

/** Returns the event in view: the selected one, or the last meaningful one before the cursor. Null if there is none. */
function momentOf(events: readonly LabEvent[], { cursor, selectedSeq }: Omit<Looked, 'source'>): LabEvent | null {
  const selected = selectedSeq === null ? undefined : events[selectedSeq]
  if (selected !== undefined && comesAgain(selected)) return selected
  let last = selected?.seq ?? (cursor === null ? events.length : countAt(events, cursor)) - 1
  while (last > 0 && (isWire(events[last]!) || !comesAgain(events[last]!))) last--
  return events[last] ?? null
}

/** Whether a replay reaches this event. It does not reach an end that came from outside the lab. */
const comesAgain = (event: LabEvent): boolean => event.kind !== 'run.end' || ENDS_OF_ITS_OWN.has(event.reason)
const ENDS_OF_ITS_OWN: ReadonlySet<string> = new Set(['virtual-time', 'events', 'livelock'])

async function asMoment({ seq, t, kind }: LabEvent, events: readonly LabEvent[], links: RunLinks): Promise<LinkMoment> {
  return { seq, t, kind, hash: await links.hashLog(events, seq + 1) }
}
