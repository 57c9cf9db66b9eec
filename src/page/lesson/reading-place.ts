import { useCallback, useLayoutEffect, useRef, type FormEvent } from 'react'
import { useAppStores } from '../shared/hooks.tsx'
import { scrollToPosition, getReadingPosition } from './text/scroll-position.ts'
import { showTabs } from './text/tabs.ts'

/**
 * Returns the ref of the element that scrolls a lesson's text. It starts at the reader's last position, with the tabs
 * that they had chosen. That also works after a reload, at another width, and when the page replaces the early text.
 */
export function useReadingPlace(lessonId: string) {
  const { settings } = useAppStores()
  const element = useRef<HTMLDivElement>(null)
  /**
   * A position that the page has set, not the reader. The early text may end before the reader's position, and a new
   * width moves every line. Only scrolling away from here is stored.
   */
  const given = useRef({ top: -1, width: 0 })
  const keep = useCallback(() => {
    if (element.current === null) return
    const { scrollTop: top, clientWidth: width, clientHeight } = element.current
    // On a phone, the code hides the text.
    if (clientHeight === 0 || top === given.current.top) return
    if (width !== given.current.width) {
      given.current = { top, width }
      return
    }
    const { reading, setReading } = settings.getState()
    const place = getReadingPosition(element.current)
    if (String(place) !== String(reading[lessonId] ?? null)) setReading(lessonId, place)
  }, [settings, lessonId])

  useLayoutEffect(() => {
    showTabs(element.current!, settings.getState().tabs)
    const place = settings.getState().reading[lessonId]
    if (place !== undefined) scrollToPosition(element.current!, place)
    given.current = { top: place === undefined ? -1 : element.current!.scrollTop, width: element.current!.clientWidth }
    window.addEventListener('pagehide', keep)
    return () => {
      window.removeEventListener('pagehide', keep)
      keep()
    }
  }, [settings, lessonId, keep])
  const onInput = ({ currentTarget, target }: FormEvent<HTMLElement>) => {
    const name = (target as HTMLElement).dataset['tab']
    if (name === undefined) return
    settings.getState().chooseTab(name)
    showTabs(currentTarget, settings.getState().tabs)
  }
  return { ref: element, onScrollEnd: keep, onInput }
}
