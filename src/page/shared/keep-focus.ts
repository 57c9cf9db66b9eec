/** An element that has had the focus. Its ancestors are noted, because it loses them when it is removed. */
interface Visit {
  element: HTMLElement
  ancestors: HTMLElement[]
  address: string
}

/** Enough to lead out of a dialog that was opened from a menu. */
const REMEMBERED = 4
const CHANGES = { childList: true, attributeFilter: ['disabled', 'hidden', 'inert', 'class', 'style', 'open'] }

const isUsable = (element: Element | null): boolean =>
  element !== null &&
  element !== document.body &&
  element.checkVisibility({ visibilityProperty: true }) &&
  !element.matches(':disabled, [inert], [inert] *')

/** Where the focus waits for want of a better place. */
let parked: HTMLElement | null = null

/** Whether a part that has just appeared may take the focus, because the learner is not using any other. */
export const isFocusFree = (): boolean => document.activeElement === document.body || document.activeElement === parked

const isInPage = ({ ancestors }: Visit): boolean => ancestors.some(({ id }) => id === 'root')

function visitOf(element: HTMLElement): Visit {
  const ancestors = []
  for (let at = element.parentElement; at; at = at.parentElement) ancestors.push(at)
  return { element, ancestors, address: location.hash }
}

/** Focuses any element that is in view, without making it a stop for Tab. Returns whether that worked. */
function focus(element: HTMLElement | null): boolean {
  if (!element || element.id === 'root' || element === document.documentElement || !isUsable(element)) return false
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) {
    element.tabIndex = -1
    element.addEventListener('blur', () => document.hasFocus() && element.removeAttribute('tabindex'), { once: true })
  }
  element.focus({ preventScroll: true })
  parked = element.tabIndex < 0 ? element : null
  return document.activeElement === element
}

/**
 * On the same page, the focus stays as near as it can, so that Tab goes on from there. It never moves to another
 * button, which a second Enter would press. A new page starts at its heading.
 */
const refocus = (visits: readonly Visit[]): boolean =>
  visits.some(({ element, ancestors, address }) => address === location.hash && [element, ...ancestors].some(focus)) ||
  ['main h1', 'h1', 'main'].some((selector) => focus(document.querySelector(selector)))

/**
 * [U108] Browsers drop the focus when its element is removed, hidden or disabled, and fire no event for most of that.
 * This puts it somewhere useful, unless the part that has changed does so itself within two frames.
 */
export function keepFocus(): void {
  let visits: Visit[] = []
  let frame = 0
  /** Nothing could take the focus. Its last element may come back, if the user leaves a page that is still loading. */
  let isWaiting = false
  const observer = new MutationObserver(lookSoon)

  function lookSoon(): void {
    frame ||= requestAnimationFrame(() => (frame = requestAnimationFrame(look)))
  }

  function look(): void {
    frame = 0
    const [last] = visits
    if (!last || !document.hasFocus() || isUsable(document.activeElement)) return
    // A click on plain text has taken the focus away.
    if (!isWaiting && isUsable(last.element)) return observer.disconnect()
    // The next page may still be loading.
    isWaiting = !refocus(visits)
    if (isWaiting) observer.observe(document.body, { childList: true, subtree: true })
  }

  addEventListener('focusin', ({ target }) => {
    if (!(target instanceof HTMLElement)) return
    const visit = visitOf(target)
    isWaiting = false
    if (target !== parked) parked = null
    // Dialogs and menus are outside the page. Of each, only the last visit counts.
    const others = isInPage(visit) ? [] : visits.filter(({ ancestors }) => ancestors.at(-3) !== visit.ancestors.at(-3))
    visits = [visit, ...others].slice(0, REMEMBERED)
    observer.disconnect()
    for (const element of [target, ...visit.ancestors]) observer.observe(element, CHANGES)
  })
  addEventListener('focusout', lookSoon)
  addEventListener('focus', lookSoon)
}
