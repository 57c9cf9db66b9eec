import { getCopyRules, HOME, listMountRules } from '../../contract/container.ts'
import type { Lab, LabService, ShellStep } from '../../contract/lab.ts'
import { getServerSystem } from '../../contract/lab.ts'
import { formatCodeList } from '../problems.ts'
import { readCommand } from '../shell/read-command.ts'
import type { LabFiles } from './compose-files.ts'

/** Something that the user has to write in another way. */
export class BeforeProblem extends Error {}

/**
 * Runs a command in a service's container before its own program: `orders alembic upgrade head`. With Docker, people
 * start the services and then run it by `docker compose exec`. If it fails, the service does not start.
 */
export function runBefore(lab: Lab, text: string, files: LabFiles): Lab {
  const [, name = '', command = ''] = /^\s*([^\s:]+):?\s+(.+)$/s.exec(text) ?? []
  const programs = lab.services.filter((service) => getServerSystem(service) === undefined)
  const service = programs.find((one) => one.name === name)
  if (!service)
    throw new BeforeProblem(
      `expected a service and a command, such as "${programs[0]?.name ?? 'orders'} alembic upgrade head". The services here: ${formatCodeList(programs.map((one) => one.name))}`,
    )
  const whole = { ...service, ...seeingAll(service) }
  const { notes: told, ...rest } = lab
  // The user has done what this note asks for.
  const notes = told?.filter((note) => !note.includes(` --before "${name} `)) ?? []
  return {
    ...rest,
    services: lab.services.map((one) => (one === service ? { ...whole, steps: joined(whole, command, files) } : one)),
    ...(notes.length > 0 ? { notes } : {}),
  }
}

/**
 * Many Dockerfiles leave the migrations out, which people then run on their own machine. So the service sees its whole
 * folder, as with a `command`.
 */
const seeingAll = ({ copies, context, cwd = HOME }: LabService): Pick<LabService, 'copies'> =>
  copies ? { copies: [...[...new Set([HOME, cwd])].map((to) => ({ from: context, to })), ...copies] } : {}

function joined(service: LabService, text: string, files: LabFiles): ShellStep[] {
  const {
    command,
    steps,
    environment,
    cwd = HOME,
    volumes = [],
    folders = [],
    written = {},
    shellImage = 'debian',
  } = service
  const argv = ['sh', '-ec', text]
  const copies = [...getCopyRules(service), ...listMountRules(volumes)]
  const { remarks } = readCommand(
    argv,
    { files, copies, written, folders, environment, cwd, image: shellImage },
    { line: 1 },
  )
  const wrong = remarks.find(({ kind }) => kind === 'error') ?? remarks.find(({ isMissingFile }) => isMissingFile)
  if (wrong) {
    const { place, message, help } = wrong
    throw new BeforeProblem(`${place.from ? `${place.from.file}:${place.line}: ` : ''}${message}. ${help}`)
  }
  const own = steps ?? [{ argv: command, environment, cwd, ok: null, failed: null }]
  const earlier = own.filter(({ isSetUp }) => isSetUp)
  const shifted = (next: number | null): number | null => (next === null ? null : next + 1)
  return [
    ...earlier,
    { argv, environment, cwd, ok: earlier.length + 1, failed: null, isSetUp: true },
    ...own.slice(earlier.length).map((step) => ({ ...step, ok: shifted(step.ok), failed: shifted(step.failed) })),
  ]
}
