import { sha256 } from '../../node/system/files.ts'
import type { ArchivePiece } from '../../process/archive-pieces.ts'

/** A piece has at least this many bytes in a row, so that Python's reading ahead seldom needs the next one. */
const MIN_RANGE = 160 * 1024

/** What pytest reads when it runs and explains checks, besides every package's metadata. */
const COMMON = new Set(
  '_pytest pytest pygments _ast_unparse.pyc _pyrepl cmd.pyc code.pyc encodings pdb.pyc tracemalloc.pyc'.split(' '),
)
const isCommonName = (name: string): boolean => COMMON.has(name) || name.endsWith('.dist-info')

/** The bytes of one or more top-level files and folders that follow each other. */
interface Run {
  name: string
  from: number
  to: number
  isCommon: boolean
}

/** [K33] Splits a sorted zip without compression into one common piece, and one for each other large package. */
export function splitArchive(path: string, zip: Uint8Array): { piece: ArchivePiece; bytes: Uint8Array }[] {
  const runs = joinSmallRuns(listRuns(zip))
  const folder = `pieces/${path.replace(/\.zip$/, '')}`
  const describe = (name: string, own: Run[], isCommon: boolean): { piece: ArchivePiece; bytes: Uint8Array } => {
    const bytes = Buffer.concat(own.map(({ from, to }) => zip.subarray(from, to)))
    const ranges = own.map(({ from, to }): [number, number] => [from, to])
    const file = { path: `${folder}/${name}.bin`, size: bytes.length, sha256: sha256(bytes) }
    return { piece: { ...file, ranges, ...(isCommon && { isCommon }) }, bytes }
  }
  const { true: common = [], false: others = [] } = Object.groupBy(runs, ({ isCommon }) => String(isCommon))
  // Some hosts hide files whose names begin with an underscore.
  const nameOf = ({ name }: Run, i: number): string => `${i + 1}-${name.replace(/\..*/, '')}`
  return [describe('common', common, true), ...others.map((run, i) => describe(nameOf(run, i), [run], false))]
}

/** The zip's directory comes last, and is common. */
function listRuns(zip: Uint8Array): Run[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.length)
  const LOCAL_HEADER = { signature: 0x04034b50, length: 30 }
  const runs: Run[] = []
  let at = 0
  while (at + LOCAL_HEADER.length <= zip.length && view.getUint32(at, true) === LOCAL_HEADER.signature) {
    const [size, nameLength, extra] = [
      view.getUint32(at + 18, true),
      view.getUint16(at + 26, true),
      view.getUint16(at + 28, true),
    ]
    const nameAt = at + LOCAL_HEADER.length
    const name = new TextDecoder().decode(zip.subarray(nameAt, nameAt + nameLength)).split('/')[0]!
    const to = nameAt + nameLength + extra + size
    if (runs.at(-1)?.name === name) runs.at(-1)!.to = to
    else runs.push({ name, from: at, to, isCommon: isCommonName(name) })
    at = to
  }
  return [...runs, { name: '', from: at, to: zip.length, isCommon: true }]
}

/** Small neighbours form a piece together. What is still too small becomes common. */
function joinSmallRuns(runs: readonly Run[]): Run[] {
  const isSmall = ({ from, to }: Run): boolean => to - from < MIN_RANGE
  const join = (all: readonly Run[], belong: (last: Run, next: Run) => boolean): Run[] => {
    const joined: Run[] = []
    for (const run of all) {
      const last = joined.at(-1)
      if (last && belong(last, run)) last.to = run.to
      else joined.push({ ...run })
    }
    return joined
  }
  // A program imports many of the standard library's small modules, and each piece costs a round trip.
  const isGrowing = (last: Run, next: Run): boolean =>
    isSmall(last) || (isSmall(next) && last.to - last.from < 8 * MIN_RANGE)
  const grown = join(runs, (last, next) => !last.isCommon && !next.isCommon && isGrowing(last, next))
  const marked = grown.map((run) => ({ ...run, isCommon: run.isCommon || isSmall(run) }))
  return join(marked, (last, next) => last.isCommon && next.isCommon)
}
