import type { ReadingPosition } from '../../shared/stores/settings.ts'

/** Matches the blocks of a text, from top to bottom. */
const BLOCKS = 'header, section > h2, section > div > *, footer'

const blocksOf = (scrolls: HTMLElement): HTMLElement[] => [...scrolls.querySelectorAll<HTMLElement>(BLOCKS)]
const topOf = (element: HTMLElement): number => element.getBoundingClientRect().top

/** Returns the topmost visible block, and how far it is scrolled out; null at the very beginning. */
export function getReadingPosition(scrolls: HTMLElement): ReadingPosition | null {
  if (scrolls.scrollTop === 0) return null
  const top = topOf(scrolls)
  const blocks = blocksOf(scrolls)
  const at = blocks.findIndex((block) => block.getBoundingClientRect().bottom > top)
  return at < 0 ? null : [at, Math.round(top - topOf(blocks[at]!))]
}

export function scrollToPosition(scrolls: HTMLElement, [at, out]: ReadingPosition): void {
  const block = blocksOf(scrolls)[at]
  if (block !== undefined) scrolls.scrollTop += topOf(block) - topOf(scrolls) + Math.min(out, block.offsetHeight)
}
