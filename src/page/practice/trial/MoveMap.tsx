import { Clock, Play, Power, Terminal, Zap, type LucideIcon } from 'lucide-react'
import { useMemo, useRef } from 'react'
import type { Action, Move } from '../../../contract/review.ts'
import { getTarget } from '../../../course/review/moves.ts'
import type { StepOutcome } from '../../../course/review/trial.ts'
import type { Bench } from './stores/bench.ts'
import { Mark } from '../../design/Mark.tsx'
import { useSize } from '../../panels/parts/use-size.ts'
import { arrangeServices } from './arrange.ts'
import { Links } from './Links.tsx'
import styles from './MoveMap.module.css'

/** In px. With less in all or for each layer, the layers stand below each other. */
const MIN_WIDTH = 400
const LAYER_WIDTH = 130
const ICONS: Record<Action['do'], LucideIcon> = {
  send: Play,
  inject: Zap,
  clear: Zap,
  restart: Power,
  wait: Clock,
  kubectl: Terminal,
}

interface Controls {
  /** The names of the active faults. */
  active: string[]
  isLocked: boolean
  onMove(move: Move): void
}

/** Each service carries the buttons of the moves that act on it. The links that the last move used stand out. */
export function MoveMap({ bench, steps, ...controls }: Controls & { bench: Bench; steps: StepOutcome[] }) {
  const { layers, links } = useMemo(() => arrangeServices(bench), [bench])
  const frame = useRef<HTMLDivElement>(null)
  const { width } = useSize(frame)
  const last = steps.at(-1)
  const others = bench.moves.filter((move) => !layers.flat().includes(getTarget(move) ?? ''))
  return (
    <div role="group" aria-label="Map of the services" className={styles.map}>
      <div
        ref={frame}
        className={styles.layers}
        data-stacked={width < Math.max(MIN_WIDTH, layers.length * LAYER_WIDTH) || undefined}
      >
        {layers.map((layer) => (
          <div key={layer[0]} className={styles.layer}>
            {layer.map((name) => (
              <Service
                key={name}
                name={name}
                calls={links.filter(({ from }) => from === name).map(({ to }) => to)}
                isDown={last?.down.some(({ service }) => service === name) ?? false}
                moves={bench.moves.filter((move) => getTarget(move) === name)}
                {...controls}
              />
            ))}
          </div>
        ))}
        <Links links={links} used={last?.links ?? []} step={steps.length} />
      </div>
      {others.length > 0 && (
        <div className={styles.others}>
          {others.map((move) => (
            <MoveButton key={move.name} move={move} {...controls} />
          ))}
        </div>
      )}
    </div>
  )
}

interface ServiceProps extends Controls {
  name: string
  calls: string[]
  isDown: boolean
  moves: Move[]
}

function Service({ name, calls, isDown, moves, ...controls }: ServiceProps) {
  const hasFault = moves.some((move) => controls.active.includes(move.name))
  const state = isDown ? 'failed' : hasFault ? 'injected' : 'healthy'
  return (
    <div role="group" aria-label={name} className={styles.service} data-service={name} data-state={state}>
      <p className={styles.head}>
        <b>{name}</b>
        <span>
          <Mark meaning={state} /> {{ failed: 'down', injected: 'fault', healthy: 'up' }[state]}
        </span>
        {calls.length > 0 && <span className="visually-hidden">, uses {calls.join(' and ')}</span>}
      </p>
      {moves.map((move) => (
        <MoveButton key={`${move.action.do} ${move.name}`} move={move} {...controls} />
      ))}
    </div>
  )
}

function MoveButton({ move, active, isLocked, onMove }: Controls & { move: Move }) {
  const kind = move.action.do
  const Icon = ICONS[kind]
  return (
    <button
      type="button"
      className={styles.move}
      data-kind={kind}
      aria-pressed={kind === 'inject' ? active.includes(move.name) : undefined}
      aria-disabled={isLocked}
      onClick={() => onMove(move)}
    >
      <Icon aria-hidden="true" />
      {move.name}
    </button>
  )
}
