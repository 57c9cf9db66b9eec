import { memo, Suspense, useCallback, useRef, useState } from 'react'
import { shareText } from '../../../views/reducers/index.ts'
import { classes, Popup } from '../../design/index.ts'
import type { LabStatus } from '../../workbench/time/moment.ts'
import { FaultBadge } from './FaultBadge.tsx'
import { endsText, linkText, trafficText, type MapLink } from './map-content.ts'
import type { Route } from './curves.ts'
import { lazyPart } from '../../design/lazy.tsx'
import styles from './ServiceMap.module.css'

const LinkActions = lazyPart(() => import('./LinkActions.tsx'))

/**
 * A link's label. It is also the button for injecting and clearing its faults, which opens from anywhere on the line,
 * too.
 */
export const LinkButton = memo(
  function LinkButton({ link, route, status }: { link: MapLink; route: Route; status: LabStatus }) {
    const button = useRef<HTMLButtonElement>(null)
    const [isOpen, setOpen] = useState(false)
    const close = useCallback(() => setOpen(false), [])
    const { errorShare, finished } = link.traffic
    return (
      <>
        <svg className={styles.reach} aria-hidden="true">
          <path d={route.path} onClick={() => setOpen(true)}>
            <title>{linkText(link)}</title>
          </path>
        </svg>
        <button
          ref={button}
          type="button"
          aria-expanded={isOpen}
          className={classes(styles.label, styles[route.words])}
          style={{ left: route.label.x, top: route.label.y }}
          onClick={() => setOpen(true)}
        >
          <span className="visually-hidden">Link {nameOf(link)}</span>
          <span className={styles.over}>
            {link.badge ? <FaultBadge badge={link.badge} /> : finished > 0 && <span>{trafficText(link)}</span>}
          </span>
          <span className={styles.under}>
            {link.inFlight > 0 && <span>{link.inFlight} in flight</span>}
            {errorShare > 0 && <span className={styles.errors}>{shareText(errorShare)} failed</span>}
          </span>
          {!link.badge && <span className={styles.handle} />}
        </button>
        <Suspense>
          <Popup label={`Link ${link.from} to ${link.to}`} of={button} isOpen={isOpen} onClose={close} offset={10}>
            <LinkActions link={link} status={status} onDone={close} />
          </Popup>
        </Suspense>
      </>
    )
  },
  (a, b) => a.link.id === b.link.id && a.link.look === b.link.look && a.route === b.route && a.status === b.status,
)

const nameOf = ({ from, to, badge }: MapLink) => `${endsText(from, to)}${badge ? `, fault: ${badge.title}` : ''}: `
