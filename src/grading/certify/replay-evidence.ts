import { stat } from 'node:fs/promises'
import path from 'node:path'
import { sha256 } from '../../node/system/files.ts'
import type { Badge } from '../../course/certify/check-badge.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { normaliseEvidence, replayEvidence, type Replay } from '../evidence.ts'
import { readText } from './json-file.ts'

export interface Run extends Replay {
  file: string
}

/** Runs the checks behind a badge again. `places`: evidence files, or folders that hold them. */
export async function repeatRuns(places: readonly string[], badge: Badge, course: string): Promise<Run[]> {
  const hashes = badge.evidence.map(({ id }) => id.replace('urn:sha256:', ''))
  const files: string[] = []
  for (const place of places) {
    const found = await stat(place).catch(() => null)
    if (!found) {
      throw new UsageError(
        `${place}: there is no such file. Evidence is in evidence/, ` + 'beside the badge and in the results.',
      )
    }
    files.push(...(found.isDirectory() ? hashes.map((hash) => path.join(place, `${hash}.json`)) : [place]))
  }
  const runs: Run[] = []
  for (const file of files) runs.push({ file, ...(await repeatRun(file, hashes, course)) })
  return runs
}

async function repeatRun(file: string, hashes: readonly string[], course: string): Promise<Replay> {
  const unusable = (why: string): Replay => ({
    repeated: false,
    sameLogs: false,
    message: `${file} ${why}. Ask the holder or the issuer for the original.`,
  })
  const text = await readText(file)
  if (text === null) return unusable('is missing')
  const original = normaliseEvidence(text)
  if (original === null) return unusable('is damaged')
  return hashes.includes(sha256(original))
    ? replayEvidence(original, course)
    : unusable('is not the evidence of this badge')
}
