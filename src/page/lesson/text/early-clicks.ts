let clicked = -1

/**
 * Remembers a click on a link in a lesson's text before the links work. Following its address then would lead to the
 * course page.
 */
export function captureEarlyClicks(text: HTMLElement): void {
  const keep = (event: Event) => {
    const link = linkOf(event)
    if (link === null) return
    clicked = linksOf(text).indexOf(link)
    if (event.type === 'click') event.preventDefault()
  }
  text.addEventListener('pointerdown', keep)
  text.addEventListener('click', keep)
  // A press that is released outside its link does not count.
  text.addEventListener('pointerup', (event) => {
    if (linkOf(event) === null) clicked = -1
  })
  text.addEventListener('pointercancel', () => {
    clicked = -1
  })
}

/** Clicks the same link in the final text. */
export function replayEarlyClick(text: HTMLElement): void {
  const link = linksOf(text)[clicked]
  clicked = -1
  link?.click()
}

const linksOf = (text: HTMLElement): HTMLAnchorElement[] => [...text.querySelectorAll('a')]

const linkOf = ({ target }: Event): HTMLAnchorElement | null =>
  target instanceof Element ? target.closest<HTMLAnchorElement>('a[href^="#"]') : null
