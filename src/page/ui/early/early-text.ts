import type { Lesson } from '../../../contract/lesson.ts'
import type { ReadingPosition } from '../../stores/settings.ts'
import { goToHeading } from '../course/headings.ts'
import '../course/terms.css'
import { scrollToPosition, getReadingPosition } from '../lesson/scroll-position.ts'
import { showTabs } from '../lesson/tabs.ts'
import { captureEarlyClicks } from '../lesson/early-clicks.ts'
import { pageHtml, type CourseOutline, type TextSettings } from './early-page-html.ts'

interface EarlyText {
  lesson: string
  page: HTMLElement
  /** The scrolling element, and its initial position. */
  scrolls: HTMLElement
  top: number
  /** The text ended before the reader's stored position could be reached. */
  isCutShort: boolean
  /** Names of the tabs that the reader has chosen, the latest last. */
  tabs: string[]
}

/** A late font or image moves the end of the text by at most this many pixels. */
const LAYOUT_SHIFT = 120

const distanceToEnd = (scrolls: HTMLElement): number => scrolls.scrollHeight - scrolls.clientHeight - scrolls.scrollTop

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
  shown = { lesson: lesson.id, page, scrolls, top: 0, isCutShort: false, tabs }

  showTabs(scrolls, settings.tabs)
  const place = settings.reading[lesson.id]
  if (place !== undefined) scrollToPosition(scrolls, place)
  shown.top = scrolls.scrollTop
  shown.isCutShort = place !== undefined && goal === '' && distanceToEnd(scrolls) < 1
  if (document.activeElement === document.body) scrolls.querySelector('h2')?.focus({ preventScroll: true })
  heading = goal
  if (goal !== '') goToHeading(goal)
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
  const { page, scrolls, top, isCutShort, tabs } = shown
  shown = null
  // The browser also scrolls when the layout changes. That must not replace a position beyond the early text's end.
  const hasScrolled = isCutShort ? distanceToEnd(scrolls) > LAYOUT_SHIFT : scrolls.scrollTop !== top
  const place = hasScrolled ? { place: getReadingPosition(scrolls) } : {}
  page.remove()
  return { tabs, ...place }
}
