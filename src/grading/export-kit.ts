import { sha256 } from '../node/system/files.ts'
import { KIT_DIGESTS } from './export-kit-digests.ts'

/** Ignores what editors, Git and formatters change. */
export const digestKitFile = (text: string): string => sha256(text.replaceAll(/[\s,()'"\\]/g, '')).slice(0, 16)

/**
 * [GR9] Whether a file is one of the programs that an export adds, in any release. The export's own list is no proof of
 * that, because a learner can write anything into it.
 */
export function isKitFile(path: string, text: string): boolean {
  const [, name = ''] = /(?:^|\/)faultline\/(\w+\.py)$/.exec(path) ?? []
  return KIT_DIGESTS[name]?.includes(digestKitFile(text)) ?? false
}
