import type { Page } from './test.ts'

/**
 * Describes everything in the page that readers cannot see in full: text, controls and pictures that are partly
 * - outside a box that hides its overflow. Boxes with a scroll bar do not count, and neither does text that ends in an ellipsis and has a
 *   `title`;
 * - or outside the window, in a place to which nothing scrolls. The code in the editor does not count, because the editor scrolls it by
 *   itself.
 */
export function cutOff(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    interface Area {
      left: number
      right: number
      top: number
      bottom: number
    }
    const things = 'button, a[href], input, select, textarea, summary, img, svg, canvas'
    /** Allows for rounding. */
    const slack = 1

    const isShown = (element: Element): boolean =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      element.closest('.monaco-editor, .visually-hidden') === null

    /** Returns the areas of a text's lines, without the space above and below the letters. */
    const linesOf = (text: Text): Area[] => {
      const range = document.createRange()
      range.selectNodeContents(text)
      return [...range.getClientRects()]
        .filter(({ width }) => width > 0)
        .map(({ left, right, top, bottom, height }) => ({
          left,
          right,
          top: top + height / 4,
          bottom: bottom - height / 4,
        }))
    }

    const isLarger = ({ left, right, top, bottom }: Area, room: Area) => ({
      across: left < room.left - slack || right > room.right + slack,
      down: top < room.top - slack || bottom > room.bottom + slack,
    })

    /** Returns what hides a part of this area of `from`; '' if nothing does. */
    const hiddenBy = (area: Area, from: Element): string => {
      let seen = area
      let isFree = false
      for (let at: Element | null = from; at !== null && at !== document.documentElement; at = at.parentElement) {
        const {
          position,
          overflowX,
          overflowY,
          textOverflow,
          transform,
          containerType,
          display,
          scrollbarWidth,
          clipPath,
        } = getComputedStyle(at)
        // Visually hidden on purpose, for screen readers.
        if (clipPath === 'inset(50%)') return ''
        // A box clips an absolutely positioned element only if it is the element's containing block, or further out.
        const isPlaced = position !== 'static' || transform !== 'none' || containerType !== 'normal'
        if (display !== 'inline' && display !== 'contents' && (!isFree || isPlaced)) {
          isFree = false
          const border = at.getBoundingClientRect()
          const room = {
            left: border.left + at.clientLeft,
            top: border.top + at.clientTop,
            right: border.right - at.clientLeft,
            bottom: border.bottom - at.clientTop,
          }
          const { across, down } = isLarger(seen, room)
          const scrollsTo = (overflow: string, start: number, end: number) =>
            /auto|scroll/.test(overflow) && scrollbarWidth !== 'none' && start >= -slack && end <= slack
          const canReach = {
            across:
              overflowX === 'visible' ||
              scrollsTo(
                overflowX,
                seen.left - room.left + at.scrollLeft,
                seen.right - room.left + at.scrollLeft - at.scrollWidth,
              ),
            down:
              overflowY === 'visible' ||
              scrollsTo(
                overflowY,
                seen.top - room.top + at.scrollTop,
                seen.bottom - room.top + at.scrollTop - at.scrollHeight,
              ),
          }
          const isTold = textOverflow === 'ellipsis' && Boolean(at.closest<HTMLElement>('[title]')?.title)
          if ((across && !canReach.across && !isTold) || (down && !canReach.down)) return nameOf(at)
          if (overflowX !== 'visible')
            seen = { ...seen, left: Math.max(seen.left, room.left), right: Math.min(seen.right, room.right) }
          if (overflowY !== 'visible')
            seen = { ...seen, top: Math.max(seen.top, room.top), bottom: Math.min(seen.bottom, room.bottom) }
          // The element has been scrolled out of this box.
          if (seen.left >= seen.right || seen.top >= seen.bottom) return ''
        }
        if (position === 'fixed') break
        if (position === 'absolute') isFree = true
      }
      const { scrollTop, scrollHeight } = document.documentElement
      const { across, down } = isLarger(seen, {
        left: 0,
        right: innerWidth,
        top: -scrollTop,
        bottom: Math.max(innerHeight, scrollHeight - scrollTop),
      })
      return across || down ? 'the window' : ''
    }

    const nameOf = (element: Element): string =>
      `${element.tagName.toLowerCase()}${[...element.classList].map((name) => `.${name}`).join('')}`

    // Until the reader scrolls near, such a box has only an estimated height. This gives it the layout that it has then.
    const lazy = [...document.querySelectorAll('section')].filter(
      (box) => getComputedStyle(box).contentVisibility === 'auto',
    )
    for (const { style } of lazy) Object.assign(style, { contentVisibility: 'visible', contain: 'content' })

    const found = new Set<string>()
    const look = (areas: Area[], element: Element, words: string): void => {
      for (const area of areas) {
        const by = hiddenBy(area, element)
        if (by !== '')
          found.add(`“${words.trim().replace(/\s+/g, ' ').slice(0, 60)}” in ${nameOf(element)} is cut off by ${by}`)
      }
    }
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let text = texts.nextNode() as Text | null; text !== null; text = texts.nextNode() as Text | null) {
      const parent = text.parentElement!
      if (
        text.data.trim() !== '' &&
        !/^(SCRIPT|STYLE|NOSCRIPT|OPTION|TEXTAREA)$/.test(parent.tagName) &&
        isShown(parent)
      )
        look(linesOf(text), parent, text.data)
    }
    for (const thing of document.querySelectorAll(things)) {
      const area = thing.getBoundingClientRect()
      if (area.width > 0 && isShown(thing) && thing.parentElement !== null)
        look([area], thing.parentElement, thing.getAttribute('aria-label') ?? thing.textContent ?? '')
    }
    for (const { style } of lazy) Object.assign(style, { contentVisibility: '', contain: '' })
    return [...found]
  })
}
