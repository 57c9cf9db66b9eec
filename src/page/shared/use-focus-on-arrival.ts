import { useEffect } from 'react'
import { useRoute } from 'wouter'
import { isFocusFree } from './keep-focus.ts'

/**
 * Focuses the page's heading if the link that led here has gone, and the focus with it. Screen readers then name the
 * new page, and a long page opens at its top. The first page keeps its scroll position, for the Back button.
 */
export function useFocusOnArrival(): void {
  const [isIndex] = useRoute('/')
  useEffect(() => {
    const heading = document.querySelector('h1')
    if (heading === null || !navigator.userActivation?.hasBeenActive || !isFocusFree()) return
    heading.tabIndex = -1
    heading.focus({ preventScroll: isIndex })
  }, [isIndex])
}
