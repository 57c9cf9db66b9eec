import { writeFile } from 'node:fs/promises'
import { DEFAULT_EPOCH, type RunRequest } from '../../contract/run.ts'
import type { RunSummary, SandboxRuntime } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { Schedule } from '../../checks/scenario/schedule.ts'
import { openControl, type Control } from '../../runtime/host/control.ts'
import { servicePages, type LocalCdnFiles } from '../../runtime/host/service-pages.ts'
import type { Address } from '../../runtime/host/ports.ts'
import { Session } from '../../runtime/host/session.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { readProject, type Project, type ReadProjectOptions } from '../../node/read-folder.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { HostedLab } from '../host/lab.ts'
import {
  hasEndedNormally,
  printAddresses,
  printHostError,
  printControlUrl,
  printRunEnd,
  printKubectlHint,
  printPagesHint,
} from '../host/print-addresses.ts'
import { watchProject } from '../host/watch.ts'
import { readCommands, readSchedule, withRecordedSetUp } from '../input/run-inputs.ts'
import { closeLog, openLog } from '../output/run-output.ts'
import { assertReplaceableFile } from '../../node/output/named-file.ts'

export interface HostCommand {
  seed: number
  speed: number | 'max'
  /** The first control port to try; 0 takes any free one. */
  control: number
  /** Wall-clock time (ms) at which the lab begins. */
  epoch?: number
  /** Virtual ns. Without it, the lab runs until it is stopped. */
  for?: number
  log?: string
  record?: string
  before?: string[]
  request?: string[]
  fault?: string[]
  kubectl?: string[]
  schedule?: string
  origin?: string[]
  anyPort?: boolean
  wait?: boolean
  cluster?: boolean
}

/**
 * The differences between `faultline host` and the package: the runtime, the outside world, and the bridge between page
 * and socket.
 */
export interface HostPlace {
  runtime: SandboxRuntime
  world?: OutsideWorld | undefined
  bridge?: string | undefined
  token?: string | undefined
  /** Files that the services' documentation pages would fetch from a CDN. */
  kept?: LocalCdnFiles
}

/** `faultline host DIR`: runs a lab with real ports, in real time. */
export async function hostCommand(dir: string, given: HostCommand, place: HostPlace): Promise<number> {
  const options = await withRecordedSetUp(given)
  let addresses: Address[] = []
  const onOpen = (opened: Address[], { lab }: RunRequest): void => {
    addresses = opened
    printAddresses(opened, lab.cluster !== undefined)
  }
  const onPublish = (opened: Address[], refusals: string[]): void => {
    printAddresses(opened, true)
    for (const refusal of refusals) printHostError(refusal)
  }
  const session = new Session(place.runtime, { anyPort: options.anyPort ?? false, onOpen, onPublish })
  const interrupted = untilInterrupted()
  const closing = [() => session.dispose()]
  try {
    assertReplaceableFile('--record', options.record)
    const project = options.wait ? null : await readProject(dir, readingOf(options))
    const pages = place.kept && servicePages(() => addresses, place.kept)
    const control = await openControl(session, {
      port: options.control,
      origins: options.origin ?? [],
      bridge: place.bridge,
      token: place.token,
      pages,
    })
    closing.push(() => control.close())
    if (project)
      return await hostProject(dir, project, options, {
        session,
        place,
        control,
        addresses: () => addresses,
        interrupted,
        closing,
      })
    printControlUrl(control, false)
    await interrupted
    return OK
  } finally {
    for (const close of closing.reverse()) close()
  }
}

interface Hosting {
  session: Session
  place: HostPlace
  control: Control
  addresses(): Address[]
  interrupted: Promise<void>
  closing: (() => void)[]
}

/** Runs the lab of a folder until it ends or its host is stopped. */
async function hostProject(dir: string, project: Project, options: HostCommand, hosting: Hosting): Promise<number> {
  const { session, place, control, interrupted } = hosting
  const schedule = options.schedule === undefined ? null : await readSchedule(options.schedule, project.lab)
  const commands = [
    ...(schedule?.commands ?? []),
    ...(await readCommands(options, schedule?.until ?? options.for ?? Infinity, project.lab)),
  ]
  const log = options.log === undefined ? null : await openLog(options.log)
  const seed = schedule?.seed ?? options.seed
  const epoch =
    options.epoch ?? (schedule ? (schedule.epoch ?? DEFAULT_EPOCH) : options.speed === 'max' ? DEFAULT_EPOCH : 'now')
  const machinesDiffer = schedule === null || schedule.machinesDiffer === true
  const lab = new HostedLab(
    session,
    {
      seed,
      epoch,
      machinesDiffer,
      speed: options.speed,
      length: schedule?.until ?? options.for,
      commands,
      world: place.world,
      log,
    },
    hosting.addresses,
  )
  const started = await Promise.race([lab.start(project).then(() => true), interrupted.then(() => false)])
  if (!started) return OK
  if (place.kept) printPagesHint(control, hosting.addresses())
  if (project.lab.cluster && place.kept) printKubectlHint(control, dir)
  printControlUrl(control, true)
  const watching = watchProject(dir, readingOf(options), (next) => void lab.changed(next), printHostError)
  hosting.closing.push(() => watching.close())
  await Promise.race([lab.over, interrupted])
  const summary = await lab.stop()
  if (log) await closeLog(log)
  if (options.record !== undefined && summary && summary.hash !== '') {
    const recording = { ...scheduleOf(summary, seed, lab.epoch), machinesDiffer, before: options.before }
    await writeFile(options.record, `${JSON.stringify(recording)}\n`)
  }
  if (summary) printRunEnd(summary)
  return summary && hasEndedNormally(summary) ? OK : FAILED
}

/** The files that the command itself writes may be in the project's folder. */
const readingOf = ({ log, record, before = [], cluster }: HostCommand): ReadProjectOptions => ({
  cluster,
  own: [log, record].filter((file) => file !== undefined),
  before,
})

function scheduleOf({ commands, virtualNs, reason, events }: RunSummary, seed: number, epoch: number): Schedule {
  const stopped = reason === 'stopped' ? { stoppedAfter: events - 1 } : {}
  return { format: 'faultline-schedule/1', seed, epoch, until: virtualNs, ...stopped, commands }
}
