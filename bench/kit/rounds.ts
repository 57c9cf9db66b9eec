import type { Turns } from './bench.ts'

/** Measures our side and the peer in turns, so that other load on the machine affects both. */
export async function byTurns(
  { rounds, warmUp, withPeer }: Turns,
  ours: () => Promise<number>,
  peer: (() => Promise<number>) | undefined,
): Promise<{ ours: number[]; peer: number[] }> {
  const found = { ours: [] as number[], peer: [] as number[] }
  for (let round = warmUp ? -1 : 0; round < rounds; round++) {
    const mine = await ours()
    const theirs = withPeer ? await peer?.() : undefined
    if (round < 0) continue
    found.ours.push(mine)
    if (theirs !== undefined) found.peer.push(theirs)
    process.stderr.write(
      `  round ${round + 1}: ours ${mine.toPrecision(4)}, peer ${theirs?.toPrecision(4) ?? 'left out'}\n`,
    )
  }
  return found
}
