import type { Lesson } from '../../../contract/lesson.ts'
import type { ReadingPosition } from '../../shared/stores/settings.ts'
import { goToHeading } from '../../course/headings.ts'
import '../../course/terms.css'
import { scrollToPosition, getReadingPosition } from '../text/scroll-position.ts'
import { showTabs } from '../text/tabs.ts'
import { captureEarlyClicks } from '../text/early-clicks.ts'
import { pageHtml, type CourseOutline, type TextSettings } from './early-page-html.ts'

interface EarlyText {
  lesson: string
  page: HTMLElement
  scrolls: HTMLElement
  hasReaderScrolled(): boolean
  /** Names of the tabs that the reader has chosen, the latest last. */
  tabs: string[]
}

let shown: EarlyText | null = null
/** The heading that the address named, once the early text has shown it. */
let heading = ''

/**
 * Shows a lesson's text while its page loads, without React, which would take a second longer on a phone. The text is
 * already in its final position, so that nothing moves when the rest appears. It is a sibling of the page's root
 * element, which stays empty until then.
 */
export function showEarlyText(lesson: Lesson, course: CourseOutline, settings: TextSettings, goal = ''): void {
  if (shown?.lesson === lesson.id) return
  endEarlyText()
  const page = document.createElement('div')
  page.innerHTML = pageHtml(lesson, course, settings)
  const scrolls = page.querySelector<HTMLElement>('[data-scrolls]')!
  const tabs: string[] = []
  scrolls.addEventListener('input', ({ target }) => {
    const name = (target as HTMLElement).dataset['tab']
    if (name !== undefined) tabs.push(name)
    showTabs(scrolls, tabs)
  })
  captureEarlyClicks(page.querySelector('article')!)
  document.title = `${lesson.title} · ${course.title || 'Faultline'}`
  document.body.prepend(page)
  shown = { lesson: lesson.id, page, scrolls, tabs, hasReaderScrolled: () => false }

  showTabs(scrolls, settings.tabs)
  const place = settings.reading[lesson.id]
  if (place !== undefined) scrollToPosition(scrolls, place)
  shown.hasReaderScrolled = watchReader(scrolls, goal !== '' || place === undefined)
  if (document.activeElement === document.body) scrolls.querySelector('h2')?.focus({ preventScroll: true })
  heading = goal
  if (goal !== '') goToHeading(goal)
}

/**
 * Returns a function that tells whether the reader has moved the text. The browser also scrolls when the layout changes,
 * and that must not replace a stored position that lies beyond the early text's end. So only scrolling after the
 * reader's own input counts. Following a link to a heading is such an input. Without a stored position there is nothing
 * to lose, so any scrolling counts, such as that of the browser's search or of a screen reader.
 */
function watchReader(scrolls: HTMLElement, hasActed: boolean): () => boolean {
  let given = scrolls.scrollTop
  for (const type of ['wheel', 'pointerdown', 'keydown', 'keyup'])
    scrolls.addEventListener(type, () => (hasActed = true), { passive: true })
  scrolls.addEventListener('scroll', () => {
    if (!hasActed) given = scrolls.scrollTop
  })
  return () => hasActed && scrolls.scrollTop !== given
}

export const isEarlyTextShown = (lesson: string): boolean => shown?.lesson === lesson

/** Whether the early text has already shown this heading. */
export function hasShown(id: string): boolean {
  const was = heading === id
  heading = ''
  return was
}

/**
 * Removes the early text. Returns what the reader has done in it: the tabs that they chose, and their position if they
 * have scrolled.
 */
export function endEarlyText(): { tabs: readonly string[]; place?: ReadingPosition | null } {
  if (shown === null) return { tabs: [] }
  const { page, scrolls, hasReaderScrolled, tabs } = shown
  shown = null
  const place = hasReaderScrolled() ? { place: getReadingPosition(scrolls) } : {}
  page.remove()
  return { tabs, ...place }
}
