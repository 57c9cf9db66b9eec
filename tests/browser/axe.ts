import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from './test.ts'

const ALL = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']
/** The rules whose result depends on the theme. */
const COLOURS = ['color-contrast', 'link-in-text-block']

/**
 * Prepares axe for a page that shows no frames. By default, each analysis would load axe twice, and open another page
 * to merge the frames' results.
 */
export async function axeOn(page: Page): Promise<AxeBuilder> {
  const axeSource = (await page.evaluate(() => 'axe' in window)) ? '// already loaded' : undefined
  return new AxeBuilder({ page, axeSource }).setLegacyMode().options({ resultTypes: ['violations'] })
}

/**
 * Returns axe's findings for the page as it is. `onlyColours`: the same page has already been checked in the other
 * theme.
 */
export async function violations(page: Page, { onlyColours = false } = {}): Promise<string[]> {
  // Fades must end before the contrast is checked.
  await page.evaluate(() =>
    Promise.all(document.getAnimations().map((animation) => animation.finished.catch(() => {}))),
  )
  const axe = await axeOn(page)
  const { violations: found } = await (onlyColours ? axe.withRules(COLOURS) : axe.withTags(ALL)).analyze()
  return found.map(
    ({ id, help, nodes }) =>
      `${id}: ${help}\n${nodes.map((node) => `   ${node.target.join(' ')}\n   ${node.failureSummary}`).join('\n')}`,
  )
}
