import type { TimedCommand } from '../../contract/commands.ts'
import type { Drawing } from '../../contract/figure.ts'
import type { CueOf } from '../../contract/lesson-script.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { drawRun, type FigureRun } from '../../views/figures/draw-run.ts'
import { HeldRun } from '../text/held-run.ts'
import { Performer, type LabAct } from '../text/performer.ts'

type Script = Pick<CueOf<'figure'>, 'view' | 'before' | 'acts'>

/** A request that is still open after this long is drawn as unfinished. */
const PATIENCE = 60 * SECOND

/** Performs a figure's actions in a fresh lab. Returns what it shows, and what replays it. */
export async function runFigure(
  runtime: SandboxRuntime,
  request: RunRequest,
  world: OutsideWorld | null,
  script: Script,
): Promise<{ drawing: Drawing; commands: TimedCommand[]; until: Ns }> {
  const stage = new HeldRun(runtime, async () => request, world)
  try {
    const run = await perform(stage, new Performer(stage, request.files), script)
    const drawing = drawRun(script.view, run)
    return { drawing, commands: (await stage.stop())!.commands, until: run.to }
  } finally {
    await stage.stop()
  }
}

async function perform(stage: HeldRun, performer: Performer, { before, acts }: Script): Promise<FigureRun> {
  await performer.catchUp()
  const failed = stage.events.find((event) => event.kind === 'process.exit' && event.cause === 'error')
  if (failed?.kind === 'process.exit' && performer.status.processes.get(failed.process)?.is === 'down')
    throw new Error(`${failed.process} did not start (${failed.detail})`)
  for (const act of before) await performer.perform(act as LabAct)
  const from = stage.now
  const sent: FigureRun['sent'] = []
  for (const act of acts) {
    if (act.do === 'send') sent.push({ t: stage.now, name: act.request.name, host: new URL(act.request.url).hostname })
    await performer.perform(act as LabAct)
  }
  const endsWithWait = acts.at(-1)?.do === 'wait'
  if (!endsWithWait) await performer.until(() => performer.status.waiting.size === 0, PATIENCE)
  return { events: stage.events, from, to: stage.now, sent, endsWithWait }
}
