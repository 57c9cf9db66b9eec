import { Lightbulb } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import { getFileText } from '../../../contract/files.ts'
import type { ListedPuzzle } from '../../../course/review/list-puzzles.ts'
import type { Bench } from '../trial/stores/bench.ts'
import type { Puzzles } from './stores/puzzles.ts'
import { playPuzzle } from './stores/puzzle-play.ts'
import { useTitle } from '../../shared/use-title.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import { Button } from '../../design/Button.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import { Loaded } from '../review/Loaded.tsx'
import { Board } from '../trial/Board.tsx'
import styles from './Puzzle.module.css'
import { PuzzleCode } from './PuzzleCode.tsx'
import { SharedSolution } from './SharedSolution.tsx'
import { Solved } from './Solved.tsx'

interface Props {
  puzzles: Puzzles
  listed: ListedPuzzle
  /** The end of a shared link. */
  shared: string | undefined
}

export function PuzzlePage(props: Props) {
  const { puzzles, listed } = props
  const { goal, story } = listed.puzzle
  useTitle(`Puzzle: ${goal.replace(/\.$/, '')}`)
  const load = useCallback(() => puzzles.openBench(listed), [puzzles, listed])
  return (
    <>
      <CourseHeader />
      <main className={styles.main}>
        <div className={styles.brief}>
          <p className={styles.soft}>
            <Link href="/puzzles">Puzzles</Link> · {puzzles.all.indexOf(listed) + 1} of {puzzles.all.length}
          </p>
          <h1>
            <span>This service passes its tests.</span> {goal}
          </h1>
          <p className={styles.text}>
            <InlineCode text={story} />
          </p>
        </div>
        <Loaded load={load}>{(bench) => <Playing bench={bench} {...props} />}</Loaded>
      </main>
    </>
  )
}

function Playing({ bench, puzzles, listed, shared }: Props & { bench: Bench }) {
  const { puzzle } = listed
  const source = getFileText(bench.files, puzzle.code.path)!
  const [play] = useState(() => playPuzzle(puzzle.id, bench, puzzles))
  const { trial, wasSolved, hasWatched, watch } = useStore(play)
  const { made, result, prepare } = useStore(trial)
  useEffect(() => prepare(), [prepare])
  const [hints, setHints] = useState(0)
  const evidence = result?.outcome.evidence ?? ''
  const isSolved = evidence !== ''
  return (
    <>
      <div className={styles.reading}>
        <PuzzleCode puzzle={puzzle} source={source} showsBug={isSolved} />
      </div>
      <div className={styles.playing}>
        {wasSolved && !isSolved && (
          <p className={styles.shared}>
            You have solved this puzzle before, and can play it again.
            <Button size="sm" onPress={() => watch(puzzle.solution)}>
              Show the explanation
            </Button>
          </p>
        )}
        {shared !== undefined && !isSolved && <SharedSolution puzzle={puzzle} text={shared} onWatch={watch} />}
        {isSolved && (
          <Solved
            puzzles={puzzles}
            listed={listed}
            source={source}
            solution={made}
            evidence={evidence}
            isOwn={!hasWatched}
          />
        )}
        <Board
          bench={bench}
          trial={trial}
          isOver={isSolved}
          verdict={isSolved ? '' : 'You have not reached the goal yet.'}
          aside={
            <div aria-live="polite" className={styles.hints}>
              {!isSolved &&
                puzzle.hints.slice(0, hints).map((hint) => (
                  <p key={hint}>
                    <InlineCode text={hint} />
                  </p>
                ))}
            </div>
          }
        >
          {!isSolved && (
            <Button
              icon={<Lightbulb aria-hidden="true" />}
              onPress={() => (hints < puzzle.hints.length ? setHints(hints + 1) : watch(puzzle.solution))}
            >
              {hints === 0 ? 'Hint' : hints < puzzle.hints.length ? 'Another hint' : 'Show a solution'}
            </Button>
          )}
        </Board>
      </div>
    </>
  )
}
