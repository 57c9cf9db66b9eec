import { randomUUID } from 'node:crypto'
import type { LabEvent } from '../../contract/events.ts'
import { applyEdits, type FileEdits } from '../../contract/files.ts'
import type { JoinedRun, RunListener } from '../../contract/runtime.ts'
import { editsForCluster } from '../../lab/reload/affected-services.ts'
import { attachOver } from '../../runtime/remote/attach.ts'
import { createWebSocketOpener } from '../../runtime/remote/index.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { selectProjectFiles, readFolder } from '../../node/read-folder.ts'
import { hostToken } from '../open/token.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { withManualPaths } from '../../node/manual-paths.ts'

export interface KubectlCommand {
  control: number
}

/** `faultline kubectl DIR ARGS`: runs kubectl in the cluster that `faultline host DIR` runs. */
export async function kubectlCommand(dir: string, args: string[], { control }: KubectlCommand): Promise<number> {
  const all = Object.entries(selectProjectFiles(dir, (await readFolder(dir)).files))
  // The host's --log may be in the folder. Sent along, it would be written into itself with each command.
  const files = Object.fromEntries(all.filter(([, file]) => typeof file !== 'string' || !file.startsWith('{"seq":0,')))
  const address = `ws://localhost:${control}/?token=${hostToken(dir)}`
  const host = new Attachment()
  const joined = await attachOver(createWebSocketOpener(address), host.listener).catch(() => null)
  if (!joined)
    throw new UsageError(
      `no host at port ${control} is running ${dir}. Start it with: npx faultline host ${dir}\nIf the host printed a different port, pass that port with --control.`,
    )
  try {
    const { lab, files: first } = joined.request
    const known = (await host.editsSoFar).reduce(applyEdits, first)
    return await host.run(joined, args, lab.cluster ? editsForCluster(lab, known, files) : {})
  } finally {
    joined.leave()
  }
}

/** Follows a host's log, and prints the output of one command. */
class Attachment {
  readonly #id = `cli-${randomUUID()}`
  readonly #edits = Promise.withResolvers<FileEdits[]>()
  readonly #code = Promise.withResolvers<number | null>()
  /** The whole log so far arrives first. */
  readonly editsSoFar = this.#edits.promise
  readonly listener: RunListener = {
    events: (events) => {
      this.#edits.resolve(events.flatMap(editsIn))
      for (const event of events) this.#print(event)
    },
    clock: () => this.#edits.resolve([]),
    ended: () => {
      this.#edits.resolve([])
      this.#code.resolve(null)
    },
  }

  async run({ run }: JoinedRun, args: string[], files: FileEdits): Promise<number> {
    run.send({ type: 'kubectl', id: this.#id, args, ...(Object.keys(files).length > 0 && { files }) })
    const code = await this.#code.promise
    if (code === null) throw new UsageError('the lab stopped before the command finished')
    return code
  }

  #print(event: LabEvent): void {
    if (event.kind !== 'kubectl' || event.id !== this.#id) return
    process.stderr.write(withManualPaths(escapeControlChars(event.stderr)))
    process.stdout.write(escapeControlChars(event.stdout))
    if (event.code !== undefined) this.#code.resolve(event.code)
  }
}

const editsIn = (event: LabEvent): FileEdits[] =>
  event.kind === 'command' && 'files' in event.command && event.command.files ? [event.command.files] : []
