import { labelProblems, REFLOWED, reflowProblems, spacingProblems, tabProblems, ZOOMED } from './audit.ts'
import { violations } from './axe.ts'
import { LAPTOP } from './page.ts'
import { expect, test } from './test.ts'

/** The pages without a lab, for people who use the keyboard or zoom (docs/teaching/ACCESSIBILITY.md). */
test.use({ viewport: LAPTOP, reducedMotion: 'reduce' } as object)

for (const [address, title] of [
  ['', /^Faultline/],
  ['progress', /^Your progress/],
  ['part/04-resilience', /^Resilience/],
  ['part/04-resilience/review', /Re(view|silience)/],
  ['review', /^Daily review/],
  ['today', /^The incident of the day/],
  ['sitting/08-capstone/04-exam', /^The exam/],
  ['accessibility', /^Accessibility/],
] as const) {
  test(`[U43] #/${address} works by keyboard, zoomed, and with wider text spacing`, async ({ page }) => {
    await page.goto(`./#/${address}`)
    await expect(page).toHaveTitle(title)
    await page.waitForLoadState('networkidle')
    expect.soft(await violations(page)).toEqual([])
    expect.soft(await labelProblems(page)).toEqual([])
    for (const [size, viewport] of Object.entries({ LAPTOP, ZOOMED, REFLOWED })) {
      await page.setViewportSize(viewport)
      expect.soft(await spacingProblems(page), `${size}, spacing`).toEqual([])
      expect.soft(await reflowProblems(page), size).toEqual([])
    }
    expect.soft(await tabProblems(page)).toEqual([])
  })
}

test('[U43] the first page links to the report, which opens at its heading', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('contentinfo').getByRole('link', { name: 'Accessibility' }).press('Enter')
  const heading = page.getByRole('heading', { level: 1, name: /conformance report/ })
  await expect(heading).toBeFocused()
  await expect(heading).toBeInViewport()
})

for (const colorScheme of ['light', 'dark'] as const) {
  test(`[U43] borders, focus rings, marks and chart lines have a contrast of 3 when ${colorScheme}`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme })
    await page.goto('./#/progress')
    const weak = await page.evaluate(() => {
      const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
      const luminance = (token: string): number => {
        canvas.fillStyle = getComputedStyle(document.documentElement).getPropertyValue(`--${token}`)
        canvas.fillRect(0, 0, 1, 1)
        const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data]
          .map((byte) => byte / 255)
          .map((one) => (one <= 0.04045 ? one / 12.92 : ((one + 0.055) / 1.055) ** 2.4))
        return 0.2126 * r! + 0.7152 * g! + 0.0722 * b! + 0.05
      }
      const series = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `series-${n}`)
      return ['line-strong', 'focus', 'accent', 'healthy', 'degraded', 'failed', 'injected', ...series].flatMap((ink) =>
        ['surface', 'surface-sunk', 'surface-raised'].flatMap((ground) => {
          const ratio = luminance(ink) / luminance(ground)
          return Math.max(ratio, 1 / ratio) < 3 ? [`${ink} on ${ground}`] : []
        }),
      )
    })
    expect(weak).toEqual([])
  })
}
