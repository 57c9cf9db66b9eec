import { Suspense, useMemo, useRef, useState } from 'react'
import { useLesson, useRun, useStarting } from '../../lab/index.ts'
import { faults, functions } from '../../../views/reducers/index.ts'
import { Panel } from '../../design/index.ts'
import { InTurn } from '../../workbench/time/InTurn.tsx'
import { useLabStatus, useMoment, useView, useWholeView } from '../../workbench/time/moment.ts'
import { useSize } from '../parts/use-size.ts'
import { Caption } from './Caption.tsx'
import { LinkButton } from './LinkButton.tsx'
import { LinkLine } from './LinkLine.tsx'
import { LazyMapTable } from './LazyMapTable.tsx'
import { NodeButton } from './NodeButton.tsx'
import { buildMapContent } from './map-content.ts'
import { computeMapHeight, createStableLayout, type Room } from './stable-layout.ts'
import styles from './ServiceMap.module.css'
import { Viewport } from './Viewport.tsx'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'
import { lazyOptional } from '../../design/lazy.tsx'
import { useRunCode } from '../timebar/use-run-code.ts'

/** Only a lab that runs needs them (U18), and the map can do without. */
const Dots = lazyOptional(() => import('./Dots.tsx'))

/** A map that is only as high as necessary: the height that it aims for in px, and its largest share of the window. */
const SNUG = { low: 112, share: 0.28 }
/** The room of a map whose size is not known. */
const UNSEEN = { width: 4000, height: 4000 }
const BEFORE_RUN = { events: [], count: 0, now: 0 }

/**
 * The lab at the moment in view: services, the links between them, requests on their way, and active faults. Lines and
 * dots are drawn. Every service and link is a button, so that everything works with the keyboard.
 */
export function ServiceMap(props: ServiceMapProps) {
  return (
    <InTurn>
      <Drawing {...props} />
    </InTurn>
  )
}

interface ServiceMapProps {
  /** Makes the map only as high as its drawing. */
  snug?: boolean
}

function Drawing({ snug = false }: ServiceMapProps) {
  const frame = useRef<HTMLDivElement>(null)
  const size = useSize(frame)
  const viewed = useMoment()
  // [K42] A run that was lost with its sandbox has no hash, and its log does not say that its services have ended.
  const isLost = useRun((run) => run.summary?.hash === '')
  const moment = isLost && viewed.live ? { ...viewed, ...BEFORE_RUN } : viewed
  const lab = useRun((run) => run.lab)
  const { timeline, topology } = useRunCode(moment)
  const state = useView(topology, moment)
  const armed = useView(faults, moment)
  const fleets = useView(functions, moment)
  // A blocked event loop is logged only when it continues, so only the whole log shows what was blocked at an earlier
  // moment.
  const spans = useWholeView(timeline, moment)
  const status = useLabStatus(moment)
  const starting = useStarting()
  const { requests } = useLesson()
  const asked = useMemo(() => requests.map(({ url }) => url), [requests])
  const shown = buildMapContent(lab, state, armed, moment.now, starting, spans, asked, fleets)

  const shape = `${shown.nodes.map((n) => n.id).join()};${shown.links.map((l) => l.id).join()}`
  const most = Math.max(SNUG.low, Math.round(SNUG.share * window.innerHeight))
  const room: Room = snug ? { width: size.width, height: most, low: SNUG.low } : size
  const [place] = useState(createStableLayout)
  const placement = useKeyedMemo(
    // A map that is out of sight has no size, but keeps its buttons for when it returns.
    () => place({ nodes: shown.nodes, edges: shown.links }, room.width > 0 && room.height > 0 ? room : UNSEEN),
    // The boxes move only when a service is added or removed, or when the panel is resized.
    [shape, room.width, room.height],
  )
  const { boxes, routes, density } = placement
  return (
    <Panel title="Service map" hideTitle>
      <div className={styles.whole}>
        <div
          className={styles.map}
          style={snug ? { flex: 'none', height: computeMapHeight(placement, room) } : {}}
          data-density={density}
          data-past={moment.live || moment.events.length === 0 ? undefined : true}
        >
          <Viewport frame={frame} drawing={placement} tools={snug ? 'plain' : 'cornered'}>
            <svg className={styles.drawing} width={placement.width} height={placement.height} aria-hidden="true">
              {shown.links.map((link) => (
                <LinkLine key={link.id} link={link} route={routes.get(link.id)!} />
              ))}
            </svg>
            <Suspense>
              {(starting || moment.events.length > 0) && (
                <Dots events={moment.events} state={state} routes={routes} past={moment.live ? null : moment.now} />
              )}
            </Suspense>
            {shown.links.map((link) => (
              <LinkButton key={link.id} link={link} route={routes.get(link.id)!} status={status} />
            ))}
            {shown.nodes.map((node) => (
              <NodeButton key={node.id} node={node} box={boxes.get(node.id)!} status={status} />
            ))}
          </Viewport>
        </div>
        <Caption moment={moment} />
      </div>
      <LazyMapTable picture={shown} />
    </Panel>
  )
}
