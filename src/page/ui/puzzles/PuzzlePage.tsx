import { Lightbulb } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { Link } from 'wouter'
import { useStore } from 'zustand/react'
import { getFileText } from '../../../contract/files.ts'
import type { ListedPuzzle } from '../../../course/review/list-puzzles.ts'
import type { Bench } from '../../stores/review/bench.ts'
import type { Puzzles } from '../../stores/review/puzzles.ts'
import { createTrial } from '../../stores/review/trial.ts'
import { useTitle } from '../common/use-title.ts'
import { CourseHeader } from '../course/CourseHeader.tsx'
import { Button } from '../design/Button.tsx'
import { InlineCode } from '../design/InlineCode.tsx'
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
  const [trial] = useState(() => createTrial(bench))
  const { made, result, prepare, replace } = useStore(trial)
  useEffect(() => prepare(), [prepare])
  const [hints, setHints] = useState(0)
  /** The moves that the visitor is watching instead of making. */
  const [watched, setWatched] = useState<typeof made | null>(null)
  const watch = (moves: typeof made) => {
    setWatched(moves)
    replace(moves)
  }
  const evidence = result?.outcome.evidence ?? ''
  const isSolved = evidence !== ''
  const isOwn = made !== watched
  // Moves that were made while the winning one ran are not part of the solution.
  const solution = made.slice(0, result?.outcome.steps.length ?? 0)
  useEffect(() => {
    if (isSolved && solution.length < made.length) replace(solution)
    if (isSolved && isOwn) puzzles.markSolved(puzzle.id)
  })
  return (
    <>
      <div className={styles.reading}>
        <PuzzleCode puzzle={puzzle} source={source} showsBug={isSolved} />
      </div>
      <div className={styles.playing}>
        {shared !== undefined && !isSolved && <SharedSolution puzzle={puzzle} text={shared} onWatch={watch} />}
        {isSolved && (
          <Solved
            puzzles={puzzles}
            listed={listed}
            source={source}
            solution={solution}
            evidence={evidence}
            isOwn={isOwn}
          />
        )}
        <Board
          bench={bench}
          trial={trial}
          isOver={isSolved}
          verdict={isSolved ? '' : 'The goal is not reached yet.'}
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
