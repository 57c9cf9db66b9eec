import manual from 'virtual:manual'
import { NOTICES_FILE } from '../../../lib/manual.ts'
import styles from './Manual.module.css'

/** The pages by reader. `isOpen` matters only where there is no room beside the text. */
export function Contents({ route, isOpen }: { route: string; isOpen: boolean }) {
  const link = (to: string, title: string) => (
    <a href={`#${to}`} aria-current={to === route ? 'page' : undefined}>
      {title}
    </a>
  )
  const current =
    manual.contents.find(({ entries }) => entries.some((entry) => entry.route === route)) ?? manual.contents[0]
  return (
    <nav aria-label="Manual" className={styles.contents} data-open={isOpen}>
      {link('/manual', 'All pages')}
      {manual.contents.map((group) => (
        <details key={group.title} open={group === current}>
          <summary>{group.title}</summary>
          <ul>
            {group.entries.map((entry) => (
              <li key={entry.route}>{link(entry.route, entry.title)}</li>
            ))}
          </ul>
        </details>
      ))}
      <a href={NOTICES_FILE} target="_blank">
        Licences
      </a>
    </nav>
  )
}
