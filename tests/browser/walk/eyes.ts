/** What a learner can see. These functions run in the page, so each of them is self-contained. */

export interface Target {
  selector: string
  /** The source of a regular expression. The text that it matches has to be in view. */
  text?: string
}

/**
 * Returns why none of the target's elements can be read, or '' if one can. Its first line, or the line with the wanted
 * text, must lie inside the viewport and inside each ancestor that clips. Nothing may cover any of its lines.
 */
export function whyUnseen({ selector, text }: Target): string {
  const nameOf = (element: Element): string => {
    const named = element.closest('[aria-label]')?.getAttribute('aria-label')
    return `<${element.localName}>${named ? ` in "${named}"` : ''}`
  }
  /** Text for screen readers is kept in a box of one pixel. */
  const isOnlySpoken = (element: Element): boolean =>
    element.closest('.visually-hidden') !== null || (element.clientWidth === 1 && element.clientHeight === 1)
  const textNodes = (element: Element): Text[] => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
    const nodes: Text[] = []
    while (walker.nextNode()) nodes.push(walker.currentNode as Text)
    return nodes.filter(({ parentElement: parent }) => parent!.checkVisibility() && !isOnlySpoken(parent!))
  }
  interface Line {
    box: DOMRect
    parent: Element
  }
  const linesOf = (nodes: Text[], from = 0, to = Infinity): Line[] => {
    let offset = 0
    return nodes.flatMap((node) => {
      const [start, end] = [Math.max(0, from - offset), Math.min(node.length, to - offset)]
      offset += node.length
      if (start >= end || node.data.slice(start, end).trim() === '') return []
      const range = new Range()
      range.setStart(node, start)
      range.setEnd(node, end)
      return [...range.getClientRects()].flatMap((box) => (box.width > 0 ? [{ box, parent: node.parentElement! }] : []))
    })
  }
  /** A long line may run on to the right, unless it is the wanted text. */
  const whyClipped = ({ box, parent }: Line, isWhole: boolean): string => {
    const right = isWhole ? box.right : Math.min(box.right, box.left + 24)
    const isOutside = (frame: DOMRect): boolean =>
      box.top < frame.top - 2 || box.bottom > frame.bottom + 2 || box.left < frame.left - 2 || right > frame.right + 2
    const place = `(${Math.round(box.left)}, ${Math.round(box.top)})`
    if (isOutside(new DOMRect(0, 0, innerWidth, innerHeight))) return `is outside the viewport, at ${place}`
    for (let above: Element | null = parent; above !== null; above = above.parentElement) {
      const { overflow, display } = getComputedStyle(above)
      if (overflow === 'visible' || display === 'contents' || display === 'inline') continue
      if (isOutside(above.getBoundingClientRect())) return `is clipped by ${nameOf(above)}, at ${place}`
    }
    return ''
  }
  const coverOf = (element: Element, { box }: Line): Element | undefined =>
    [box.left + 2, (box.left + box.right) / 2, box.right - 2]
      .map((x) => document.elementFromPoint(x, (box.top + box.bottom) / 2) ?? element)
      // A splitter can be grabbed from a few transparent pixels beside it.
      .find((top) => !element.contains(top) && !top.contains(element) && top.role !== 'separator')

  const whyHidden = (element: Element, wanted: Line[]): string => {
    const isWhole = text !== undefined
    const clipped = wanted.map((line) => whyClipped(line, isWhole)).find((why) => why !== '')
    if (clipped !== undefined) return clipped
    const inView = linesOf(textNodes(element)).filter((line) => whyClipped(line, false) === '')
    if (inView.some((line) => coverOf(element, line)?.closest('[aria-label="Notices"]')))
      return `is covered by a toast: ${document.querySelector('[aria-label="Notices"]')!.textContent}`
    const start = ({ box, parent }: Line): Line => ({ box: new DOMRect(box.x, box.y, 4, box.height), parent })
    const cover = wanted.map((line) => coverOf(element, isWhole ? line : start(line))).find(Boolean)
    return cover === undefined ? '' : `is covered by ${nameOf(cover)}`
  }

  const all = [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility())
  const reasons = all.flatMap((element) => {
    const nodes = textNodes(element)
    const [first] = linesOf(nodes)
    if (first === undefined) return 'is empty'
    if (text === undefined) return whyHidden(element, [first])
    const content = nodes.map(({ data }) => data).join('')
    return [...content.matchAll(new RegExp(text, 'g'))].map(({ index, 0: found }) =>
      whyHidden(element, linesOf(nodes, index, index + found.length)),
    )
  })
  if (reasons.includes('')) return ''
  if (reasons.length > 0) return reasons.find((why) => why.includes('toast')) ?? reasons.at(-1)!
  const panel = [...document.querySelectorAll<HTMLElement>('[role=tabpanel]')].findLast((one) => one.checkVisibility())
  const instead = (all.at(-1) as HTMLElement | undefined) ?? panel
  return `is not there; the page shows "${instead?.innerText.replaceAll(/\s+/g, ' ').slice(0, 200) ?? ''}"`
}

/** Returns what is wrong with the map, if it is shown: boxes that stick out of it, and labels that are too small. */
export function mapFaults(): string[] {
  const MIN_LABEL_PX = 11
  const map = document.querySelector('section[aria-label="Service map"]')
  if (!map?.checkVisibility({ visibilityProperty: true }) || map.getBoundingClientRect().height === 0) return []
  const nodes = [...map.querySelectorAll<HTMLElement>('[data-testid="map-node"]')]
  if (nodes.length === 0) return ['the map has no boxes']
  const [outside, small] = [[] as string[], [] as number[]]
  for (const node of nodes) {
    const box = node.getBoundingClientRect()
    const frames = [new DOMRect(0, 0, innerWidth, innerHeight), map.getBoundingClientRect()]
    for (let above = node.parentElement!; above !== map; above = above.parentElement!)
      if (getComputedStyle(above).overflow !== 'visible') frames.push(above.getBoundingClientRect())
    const sticksOut = ({ left, top, right, bottom }: DOMRect): boolean =>
      box.left < left - 1 || box.top < top - 1 || box.right > right + 1 || box.bottom > bottom + 1
    if (frames.some(sticksOut)) outside.push(node.textContent.split(':')[0]!)
    const walker = document.createTreeWalker(node, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const label = walker.currentNode.parentElement!
      if (!label.checkVisibility() || label.closest('.visually-hidden')) continue
      const size = (Number.parseFloat(getComputedStyle(label).fontSize) * box.width) / node.offsetWidth
      // offsetWidth is rounded.
      if (size < MIN_LABEL_PX - 0.1) small.push(size)
    }
  }
  return [
    ...(outside.length > 0 ? [`the map cuts off ${outside.join(', ')}`] : []),
    ...(small.length > 0 ? [`the map has labels of ${Math.min(...small).toFixed(1)} px`] : []),
  ]
}

/** Names the charts in view that have drawn no data. Axes and grids are grey, and the bands of faults translucent. */
export function emptyCharts(): string[] {
  return [...document.querySelectorAll<HTMLCanvasElement>('.uplot canvas')].flatMap((canvas) => {
    const { x, y, width, height } = canvas.getBoundingClientRect()
    const top = document.elementFromPoint(x + width / 2, y + height / 2)
    if (width === 0 || !canvas.closest('.uplot')!.parentElement!.contains(top)) return []
    const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height)
    for (let i = 0; i < data.length; i += 4) {
      const rgb = [data[i]!, data[i + 1]!, data[i + 2]!]
      if (data[i + 3]! > 100 && Math.max(...rgb) - Math.min(...rgb) > 40) return []
    }
    return [`the chart "${canvas.closest('[aria-label]')?.getAttribute('aria-label')}" is empty`]
  })
}
