import { TRIAL_LIMITS, type Move, type Puzzle } from '../../contract/review.ts'
import { crc32 } from '../../lib/crc32.ts'
import { addMove } from './moves.ts'

/** A checksum of the name, so that a link gives nothing away, and survives new or reordered moves. */
const codeOf = ({ name }: Move): string => crc32(new TextEncoder().encode(name)).toString(36)

/** [RV12] Returns the address of a puzzle with somebody's moves. */
export const buildSolutionPath = ({ id }: Puzzle, made: readonly Move[]): string =>
  `/puzzles/${id}/${made.map(codeOf).join('-')}`

/** [RV12] Reads the end of such an address. Returns null unless it names only moves that the puzzle offers. */
export function readSolution({ moves }: Puzzle, text: string): Move[] | null {
  const codes = text.split('-')
  if (codes.length > TRIAL_LIMITS.actions) return null
  const found = codes.flatMap((code) => moves.find((move) => codeOf(move) === code) ?? [])
  return found.length === codes.length ? found.reduce<Move[]>(addMove, []) : null
}
