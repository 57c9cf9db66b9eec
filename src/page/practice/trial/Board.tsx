import { RotateCcw, Undo2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { Move } from '../../../contract/review.ts'
import { listActiveFaults } from '../../../course/review/moves.ts'
import type { Bench } from './stores/bench.ts'
import type { TrialStore } from './stores/trial.ts'
import { Button } from '../../design/Button.tsx'
import styles from './Board.module.css'
import { describeDownServices } from './down-services.ts'
import { History } from './History.tsx'
import { MoveMap } from './MoveMap.tsx'
import { OwnMoves } from './OwnMoves.tsx'

interface Props {
  bench: Bench
  trial: TrialStore
  /** What to say once all moves have run. */
  verdict: string
  /** No more moves can be made until some are undone. */
  isOver?: boolean
  /** The moves are there to be read, so the map is folded away below them. */
  isReplay?: boolean
  /** Further buttons. */
  children?: ReactNode
  /** Stands between the buttons and the history. */
  aside?: ReactNode
}

/** [RV8] A map on which each click is a move, and what the moves have brought about. */
export function Board({ bench, trial, verdict, isOver = false, isReplay = false, children, aside }: Props) {
  const { made, result, isSettled, problem, make, replace } = useStore(trial)
  const isFull = made.length >= bench.maxMoves
  const onMove = (move: Move) => {
    if (!isOver) make(move)
  }
  const hasFaults = bench.moves.some(({ action }) => action.do === 'inject')
  const down = result ? describeDownServices(result) : []
  const status = (): string => {
    if (made.length === 0)
      return `Click the map to make a move${hasFaults ? '; a second click clears a fault' : ''}. Time is paused between moves.`
    if (!isSettled) return problem === '' ? `${result ? 'Running' : 'Starting the services'}…` : ''
    return isFull && !isOver ? `${verdict} You have used all ${made.length} moves. Undo one, or start over.` : verdict
  }
  const controls = (
    <>
      <MoveMap
        bench={bench}
        steps={result?.outcome.steps ?? []}
        active={listActiveFaults(made)}
        isLocked={isOver || isFull}
        onMove={onMove}
      />
      {bench.allowsOwn && <OwnMoves bench={bench} made={made} onMove={onMove} />}
      <div className={styles.tools}>
        <Button
          icon={<Undo2 aria-hidden="true" />}
          aria-disabled={made.length === 0}
          onPress={() => replace(made.slice(0, -1))}
        >
          Undo
        </Button>
        <Button icon={<RotateCcw aria-hidden="true" />} aria-disabled={made.length === 0} onPress={() => replace([])}>
          Start over
        </Button>
        {children}
      </div>
    </>
  )
  return (
    <div className={styles.board}>
      {!isReplay && controls}
      {aside}
      <div role="status" className={styles.status} aria-busy={!isSettled && problem === ''}>
        {down.map((text) => (
          <p key={text} className={styles.down}>
            {text}
          </p>
        ))}
        <p>{status()}</p>
      </div>
      {problem !== '' && (
        <p role="alert" className={styles.problem}>
          The lab could not run these moves. {problem}{' '}
          <Button size="sm" onPress={() => replace([...made])}>
            Try again
          </Button>
        </p>
      )}
      <History made={made} result={result} showsRequests={bench.allowsOwn} />
      {isReplay && (
        <details className={styles.own}>
          <summary>Try other moves</summary>
          <div className={styles.board}>{controls}</div>
        </details>
      )}
    </div>
  )
}
