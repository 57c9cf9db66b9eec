import { axeOn } from './axe.ts'
import { cutOff } from './cut-off.ts'
import type { Page } from './test.ts'

/** Tests for the criteria of WCAG 2.2 that axe's usual rules leave out. Each returns what it has found. */

/** A window of 1280x720 at 200 % zoom, and one of 1280x1024 at 400 %. */
export const ZOOMED = { width: 640, height: 360 }
export const REFLOWED = { width: 320, height: 256 }

/** More tab stops than any page has. */
const MAX_TAB_STOPS = 250

/**
 * 2.1.2, 2.4.7, 2.4.11: presses Tab until the focus has gone round, or has left `within`. Each stop must be marked, and
 * must not be wholly covered.
 */
export async function tabProblems(page: Page, within = 'body'): Promise<string[]> {
  const seen = await page.evaluateHandle(() => new Set<Element>())
  const problems: string[] = []
  for (let stops = 0; stops < MAX_TAB_STOPS; stops++) {
    await page.keyboard.press('Tab')
    const found = await seen.evaluate((earlier, scope) => {
      const at = document.activeElement!
      if (at === document.body) return scope === 'body' ? [] : null
      if (at.closest(scope) === null) return null
      const name = `${at.tagName} “${(at.ariaLabel ?? at.textContent).slice(0, 50)}”`
      if (earlier.has(at)) return [...earlier].at(-1) === at && earlier.size > 1 ? [`${name} traps the focus`] : null
      earlier.add(at)
      const shown = at.closest('.monaco-editor') ?? at
      const isOutlined = (element: Element | null, part?: string) =>
        element !== null && getComputedStyle(element, part).outlineStyle !== 'none'
      // A line between two panes is too thin to hit. It gets thicker instead of getting a ring.
      if (at.role === 'separator') return getComputedStyle(at).boxShadow === 'none' ? [`${name} is not marked`] : []
      const hasCaret = shown !== at || at.matches('textarea, input:is(:not([type]), [type=text], [type=search])')
      const isMarked = hasCaret || isOutlined(at) || isOutlined(at, '::after') || isOutlined(at.closest('label'))
      const isSeen = [...shown.getClientRects()].some((box) => {
        const [left, right] = [Math.max(0, box.left), Math.min(innerWidth, box.right)]
        const [top, bottom] = [Math.max(0, box.top), Math.min(innerHeight, box.bottom)]
        return [0.1, 0.3, 0.5, 0.7, 0.9].some((share) => {
          const hit = document.elementFromPoint(left + share * (right - left), top + share * (bottom - top))
          return (shown.closest('label') ?? shown).contains(hit)
        })
      })
      return [...(isMarked ? [] : [`${name} has no focus ring`]), ...(isSeen ? [] : [`${name} is covered`])]
    }, within)
    if (found === null) return problems
    problems.push(...found)
  }
  return [...new Set([...problems, 'The focus does not come round'])]
}

/** 1.4.4, 1.4.10: nothing is cut off, and the window does not scroll sideways. */
export async function reflowProblems(page: Page): Promise<string[]> {
  const isTooWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
  return [...(await cutOff(page)), ...(isTooWide ? ['The window scrolls sideways'] : [])]
}

/** 1.4.12: nothing is cut off with the spacing that the criterion names. */
export async function spacingProblems(page: Page): Promise<string[]> {
  const style = await page.addStyleTag({
    content: `*:not(.monaco-editor *) {
        line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important;
      }
      p { margin-bottom: 2em !important; }`,
  })
  await page.evaluate(() => new Promise((resolve) => void requestAnimationFrame(() => setTimeout(resolve))))
  const problems = await reflowProblems(page)
  await style.evaluate((element: Element) => element.remove())
  return problems
}

/** 2.5.3: returns the controls whose name lacks their visible label. axe calls this rule experimental. */
export async function labelProblems(page: Page): Promise<string[]> {
  const axe = (await axeOn(page)).withRules(['label-content-name-mismatch'])
  return (await axe.analyze()).violations.flatMap(({ nodes }) => nodes.map(({ html }) => html.slice(0, 200)))
}

/**
 * 4.1.3: records what live regions say from now on, and returns a function that gives the words so far. As in a screen
 * reader, a hidden region says nothing, and only an alert speaks when it appears.
 */
export async function listen(page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.evaluateHandle(() => {
    const words: string[] = []
    const regions = '[aria-live], [role=status], [role=alert], [role=log], output'
    new MutationObserver((changes) => {
      const said = new Map<Node, string>()
      for (const { target, addedNodes, type } of changes) {
        const region = (target instanceof Element ? target : target.parentElement)?.closest(regions)
        for (const node of type === 'characterData' ? [target] : addedNodes) {
          if (region?.checkVisibility() && region.ariaLive !== 'off') {
            const spoken = region.role === 'log' ? node : region
            said.set(spoken, spoken.textContent ?? '')
          } else if (node instanceof Element) {
            for (const alert of [node, ...node.querySelectorAll('[role=alert]')])
              if (alert.role === 'alert' && alert.checkVisibility()) said.set(alert, alert.textContent)
          }
        }
      }
      words.push(...[...said.values()].filter((text) => text.trim() !== ''))
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
    return words
  })
  return () => heard.jsonValue()
}
