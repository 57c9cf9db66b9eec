import { ChevronDown } from 'lucide-react'
import type { SavedRequest } from '../../../contract/lesson.ts'
import { Button, Menu } from '../../design/index.ts'
import { splitRequestUrl } from './shown-request.ts'
import styles from './HttpPanel.module.css'

/** The most characters of a body that the row could show. */
const GLIMPSE = 200

/** The lesson's saved requests, behind a button that names the one in view. */
export function SavedMenu({
  name,
  requests,
  onChoose,
}: {
  name: string
  requests: readonly SavedRequest[]
  onChoose(request: SavedRequest): void
}) {
  const entries = requests.map((request, i) => ({
    id: String(i),
    title: request.name,
    icon: <span className={styles.verb}>{request.method}</span>,
    current: request.name === name,
    onSelect: () => onChoose(request),
  }))
  return (
    <Menu label="Saved requests" entries={entries}>
      <Button size="sm" className={styles.saved} aria-label={`Saved requests: ${name}`} title={name}>
        <span>{name}</span>
        <ChevronDown aria-hidden />
      </Button>
    </Menu>
  )
}

/** A request in one line: method, path, service, and as much of the body as fits. */
export function RequestLine({ request: { method, url, body, times = 1 } }: { request: SavedRequest }) {
  const { service, path } = splitRequestUrl(url)
  const glimpse = body.slice(0, GLIMPSE).replace(/\s*\n\s*/g, ' ')
  return (
    <p className={styles.request} title={`${method} ${url} ${glimpse}`.trim()} data-testid="request-line">
      {times > 1 && `${times} \u00d7 `}
      {method} {path}{' '}
      <span>
        to {service} {glimpse}
      </span>
    </p>
  )
}
