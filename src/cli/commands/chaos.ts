import { readFile, writeFile } from 'node:fs/promises'
import type { Journal } from '../../checks/chaos/journal.ts'
import { readExperiment } from '../../checks/chaos/read.ts'
import { hasExperimentPassed } from '../../checks/chaos/run.ts'
import { decodeText } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { readManifests } from '../../lab/kubernetes/manifests.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { dim, mark, printLine, strong } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { journalSchema, lineSchema } from '../search/messages.ts'
import { SearchSandbox } from '../search/sandbox.ts'
import { readTarget } from '../search/target.ts'
import { assertReplaceableFile } from '../../node/output/named-file.ts'

export interface ChaosCommand {
  seed: number
  json?: boolean
  journal?: string
  cluster?: boolean
}

/** `faultline chaos EXPERIMENT DIR`: runs a Chaos Toolkit experiment on a lab, in virtual time. */
export async function chaosCommand(file: string, dir: string, options: ChaosCommand): Promise<number> {
  assertReplaceableFile('--journal', options.journal)
  const { files, lab } = await readTarget(dir, { cluster: options.cluster })
  const text = await readFile(file).then(decodeText, () => {
    throw new UsageError(
      `${file}: there is no such file. Pass a Chaos Toolkit experiment in YAML or JSON (docs/projects/EXPLORE.md).`,
    )
  })
  const { experiment, problems } = readExperiment(text, file, [
    ...new Set([...lab.services.map((service) => service.name), ...servicesOfCluster(files, lab)]),
  ])
  if (!experiment) throw new UsageError(`${file} cannot be run:`, problems)
  if (!options.json) for (const note of experiment.notes) printLine(dim(`note: ${escapeControlChars(note)}`))
  const sandbox = new SearchSandbox()
  const release = onInterrupt(() => sandbox.dispose())
  try {
    const tell = (line: string): void => {
      if (!options.json) printLine(escapeControlChars(line))
    }
    const journal = (await sandbox.call(
      { kind: 'chaos', project: { files, lab }, experiment, seed: options.seed },
      journalSchema,
      { schema: lineSchema, tell },
    )) as Journal
    const written = `${JSON.stringify(journal, null, 2)}\n`
    if (options.journal !== undefined) await write(options.journal, written)
    if (options.json) process.stdout.write(written)
    else sayVerdict(journal)
    return hasExperimentPassed(journal) ? OK : FAILED
  } finally {
    release()
    sandbox.dispose()
  }
}

const servicesOfCluster = (files: Files, { cluster }: Lab): string[] =>
  readManifests(files, cluster?.manifests ?? []).objects.flatMap(({ object }) =>
    object.kind === 'Service' ? [object.metadata.name] : [],
  )

const write = (file: string, text: string): Promise<void> =>
  writeFile(file, text).catch((error: unknown) => {
    throw new UsageError(`--journal ${file} cannot be written: ${getErrorMessage(error)}`)
  })

function sayVerdict(journal: Journal): void {
  const {
    status,
    deviated,
    steady_states: { before },
    duration,
  } = journal
  const verdict = deviated
    ? 'the steady state did not hold: the experiment found a weakness'
    : before?.steady_state_met === false
      ? 'the steady state did not hold at the start, so the method was not run'
      : status === 'completed'
        ? 'completed, and the steady state held'
        : `ended with status ${status}`
  printLine(`${mark(hasExperimentPassed(journal))} ${strong(verdict)} ${dim(`(${duration} virtual s)`)}`)
}
