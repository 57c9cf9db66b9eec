import type { TextLink } from '../../../src/contract/lesson-script.ts'
import type { Locator, Page } from '../test.ts'

/** The caption of a code block links to its file too, but is not part of the script. */
export const locateLink = (page: Page, { kind, target, nth }: TextLink): Locator =>
  page.locator(`article a[data-${kind}=${JSON.stringify(target)}]:not(figcaption a)`).nth(nth)

/** Unfolds the hint that contains the link, or shows the explanation that follows a prediction. */
export async function findLink(page: Page, link: TextLink): Promise<Locator> {
  const anchor = locateLink(page, link)
  const hint = anchor.locator('xpath=ancestor::details[not(@open)]/summary')
  if ((await hint.count()) > 0) await hint.click()
  await anchor.evaluate((one) =>
    one.closest<HTMLElement>('.callout-predict .why')?.style.setProperty('display', 'block'),
  )
  return anchor
}
