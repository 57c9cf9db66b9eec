/** In px: a tab without its title, the button that opens the menu, and the row's own padding. See Tabs.module.css. */
const SPACE = { tab: 12, menu: 28, edge: 8 }
const LETTER = 7.2

/**
 * Returns how many tabs have a fixed place in a row. If there are more, room is left for any one of those, so opening
 * it moves no other tab. Widths are estimated from the titles, so that nothing has to be rendered twice.
 */
export function countFixedTabs(titles: readonly string[], width: number, most = titles.length): number {
  const { tab, menu, edge } = SPACE
  const widths = titles.map((title) => title.length * LETTER + tab)
  const needed = (count: number) =>
    widths.slice(0, count).reduce((sum, one) => sum + one, edge) +
    (count === widths.length ? 0 : menu + Math.max(...widths.slice(count)))
  let count = most
  while (width > 0 && count > 1 && needed(count) > width) count--
  return count
}
