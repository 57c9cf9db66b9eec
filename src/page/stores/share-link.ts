import { listSetUpCommands } from '../../contract/set-up-commands.ts'
import { DEFAULT_EPOCH, type LabEvent, type Lesson, type LinkMoment, type RunLink } from './contract.ts'
import { computeFileEdits } from './files.ts'
import { extractCommands } from './run/past-run.ts'
import type { RunLinks, StorePorts } from './ports.ts'
import { findMomentInView, type ViewSelection, type RunRecording } from './shared-moment.ts'

/** Returns the path of a link that replays this run and shows the moment in view. */
export async function buildSharePath(
  lesson: Lesson,
  run: RunRecording,
  ui: ViewSelection,
  ports: Pick<StorePorts, 'links'>,
): Promise<string> {
  const link = await buildRunLink(lesson, run, ui, ports)
  return (await ports.links()).writeLink(link)
}

export async function buildRunLink(
  lesson: Lesson,
  run: RunRecording,
  ui: ViewSelection,
  ports: Pick<StorePorts, 'links'>,
): Promise<RunLink> {
  const { events, clock, began } = run
  const { found } = ui
  // [U62] A run that has gone on, or has taken another course, is no longer only about its failure.
  const isFailing =
    found && events[found.event.seq] === found.event && (clock.now <= found.until || ui.selectedSeq === found.event.seq)
  const at = isFailing && ui.cursor === null ? found.event : findMomentInView(events, ui)
  if (began === null || at === null || ui.source.kind !== 'run') throw new Error('There is no run to link to yet.')
  // Read the commands first, because the log keeps growing.
  const commands = extractCommands(events)
  const before = listSetUpCommands(began.lab)
  const links = await ports.links()
  return {
    lesson: lesson.id,
    start: links.computeFilesDigest(lesson.start),
    edits: computeFileEdits(lesson.start, began.files),
    seed: began.seed,
    ...(began.epoch === DEFAULT_EPOCH ? {} : { epoch: began.epoch }),
    ...(began.machinesDiffer && { machinesDiffer: true }),
    sandbox: links.sandbox,
    commands,
    ...(before.length > 0 && { before }),
    until: Math.max(clock.now, events.at(-1)?.t ?? 0),
    moment: await asMoment(at, events, links),
    ...(isFailing && { failure: found.failure }),
  }
}

async function asMoment({ seq, t, kind }: LabEvent, events: readonly LabEvent[], links: RunLinks): Promise<LinkMoment> {
  return { seq, t, kind, hash: await links.hashLog(events, seq + 1) }
}
