import { useEffect } from 'react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { Puzzles, PuzzleApp } from './stores/puzzles.ts'
import { NotFound } from '../../shared/NotFound.tsx'
import { Loaded } from '../review/Loaded.tsx'
import { PuzzleList } from './PuzzleList.tsx'
import { PuzzlePage } from './PuzzlePage.tsx'

interface Address {
  id?: string | undefined
  /** Somebody's solution, from a shared link. */
  moves?: string | undefined
}

/** [RV9] The list of puzzles, or one of them. */
export default function PuzzlePages(address: Address) {
  const { puzzles } = useAppStores<PuzzleApp>()
  if (puzzles === undefined) return <NotFound />
  return <Loaded load={puzzles.open}>{(opened) => <Opened puzzles={opened} {...address} />}</Loaded>
}

function Opened({ puzzles, id, moves }: Address & { puzzles: Puzzles }) {
  // Each puzzle has other services.
  useEffect(() => () => puzzles.release(), [puzzles, id])
  if (id === undefined) return <PuzzleList puzzles={puzzles} />
  const listed = puzzles.all.find(({ puzzle }) => puzzle.id === id)
  if (listed === undefined) return <NotFound what="This puzzle" />
  return <PuzzlePage key={`${id}/${moves}`} puzzles={puzzles} listed={listed} shared={moves} />
}
