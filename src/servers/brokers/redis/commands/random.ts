import type { Call } from '../state.ts'

/** Picks `count` different elements. With a negative count, draws that many times, so elements may repeat. */
export function sampleElements({ io }: Call, all: string[], count: number): string[] {
  if (all.length === 0) return []
  if (count < 0) return Array.from({ length: -count }, () => all[Math.floor(io.dice() * all.length)]!)
  if (count >= all.length) return all
  const left = [...all]
  return Array.from({ length: count }, (_, i) => {
    const at = i + Math.floor(io.dice() * (left.length - i))
    const chosen = left[at]!
    left[at] = left[i]!
    return chosen
  })
}
