import { extractCommands } from '../../../contract/extract-commands.ts'
import { computeFileEdits, type FileContent, type Files } from '../../../contract/files.ts'
import type { RunRecording } from '../../lab/stores/shared-moment.ts'

/**
 * [PG24] Remembers the files of solutions that the lab has been given. A run keeps them after the author has gone back
 * to the starter, or has changed the solution.
 */
export function trackAnswers(starter: () => Files) {
  const answers = new Set<FileContent | null>()
  return {
    note(files: Files): void {
      for (const file of Object.values(computeFileEdits(starter(), files))) if (file) answers.add(file)
    },
    areIn({ began, events }: RunRecording): boolean {
      const later = extractCommands(events).map(({ command }) => ('files' in command ? command.files : undefined))
      const given = new Set<FileContent | null>(Object.values(starter()))
      return [began?.files, ...later].some((files) =>
        Object.values(files ?? {}).some((file) => answers.has(file) && !given.has(file)),
      )
    },
  }
}
