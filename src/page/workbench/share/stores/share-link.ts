import { extractCommands } from '../../../../contract/extract-commands.ts'
import { listSetUpCommands } from '../../../../contract/set-up-commands.ts'
import { countAt } from '../../../../views/reducers/binary-search.ts'
import { DEFAULT_EPOCH } from '../../../shared/stores/contract.ts'
import type { LabEvent, Lesson, LinkMoment, RunLink, RunRequest } from '../../../shared/stores/contract.ts'
import { computeFileEdits } from '../../../shared/stores/files.ts'
import type { RunLinks, LabPorts } from '../../../lab/stores/ports.ts'
import type { ShareOptions } from '../../../lab/stores/share-options.ts'
import { findMomentInView, type ViewSelection, type RunRecording } from '../../../lab/stores/shared-moment.ts'

/** Returns the path of a link that replays this run and shows the moment in view. */
export async function buildSharePath(
  lesson: Lesson,
  run: RunRecording,
  ui: ViewSelection,
  ports: Pick<LabPorts, 'links'>,
  options: ShareOptions = {},
  published: unknown = lesson,
): Promise<string> {
  return writeSharePath(await buildRunLink(lesson, run, ui, ports), { published, events: run.events }, ports, options)
}

/** [PG22] Every link to a run or a project is written here. Nothing in `published` is a secret. */
export async function writeSharePath(
  link: RunLink,
  { published, events }: { published: unknown; events: readonly LabEvent[] },
  ports: Pick<LabPorts, 'links'>,
  { withSecrets = false, onSecrets }: ShareOptions = {},
): Promise<string> {
  const [links, { linkWithoutSecrets }] = await Promise.all([
    ports.links(),
    import('../../../shared/secrets/stores/link.ts'),
  ])
  const safe = linkWithoutSecrets(link, published, events)
  onSecrets?.(safe.secrets)
  return links.writeLink(withSecrets ? link : safe.link)
}

/** [PG23] The link has nothing of what was done after the moment in view. */
export async function buildRunLink(
  lesson: Lesson,
  run: RunRecording,
  ui: ViewSelection,
  ports: Pick<LabPorts, 'links'>,
): Promise<RunLink> {
  const { events, clock, began } = run
  const { found } = ui
  // [U62] A run that has gone on, or has taken another course, is no longer only about its failure.
  const isFailing =
    found && events[found.event.seq] === found.event && (clock.now <= found.until || ui.selectedSeq === found.event.seq)
  const at = isFailing && ui.cursor === null ? found.event : findMomentInView(events, ui)
  if (began === null || at === null || ui.source.kind !== 'run') throw new Error('There is no run to link to yet.')
  // A failure needs all that the search did, some of which may come after the event that shows it.
  const hasFailure = isFailing && at.seq >= found.event.seq
  const end = ui.cursor === null ? events.length : Math.max(at.seq + 1, hasFailure ? countAt(events, found.until) : 0)
  // Read the commands first, because the log keeps growing.
  const commands = extractCommands(events.slice(0, end))
  // The replay is the same run until the first command that it lacks.
  const until = extractCommands(events.slice(end))[0]?.t ?? Math.max(clock.now, events.at(-1)?.t ?? 0)
  const before = listSetUpCommands(began.lab)
  const links = await ports.links()
  return {
    ...toRunLink(lesson, { ...began, commands, until }, links),
    ...(before.length > 0 && { before }),
    moment: await asMoment(at, events, links),
    ...(hasFailure && { failure: found.failure }),
  }
}

/** Returns a link that replays a run with these commands, and shows no particular moment. */
export const toRunLink = (
  lesson: Lesson,
  run: Pick<RunRequest, 'files' | 'seed' | 'epoch' | 'machinesDiffer' | 'commands'> & Pick<RunLink, 'until'>,
  links: RunLinks,
): RunLink => ({
  lesson: lesson.id,
  start: links.computeFilesDigest(lesson.start),
  edits: computeFileEdits(lesson.start, run.files),
  seed: run.seed,
  ...(run.epoch === DEFAULT_EPOCH ? {} : { epoch: run.epoch }),
  ...(run.machinesDiffer && { machinesDiffer: true }),
  sandbox: links.sandbox,
  commands: run.commands,
  until: run.until,
})

async function asMoment({ seq, t, kind }: LabEvent, events: readonly LabEvent[], links: RunLinks): Promise<LinkMoment> {
  return { seq, t, kind, hash: await links.hashLog(events, seq + 1) }
}
