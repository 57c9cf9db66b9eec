import { expect, test } from './test.ts'
import { emptyCharts, mapFaults, whyUnseen } from './walk/eyes.ts'

/** The lessons pass, so these pages show that each kind of fault would be noticed. */

const ANSWER = '<p id="answer">201 Created</p>'
const cover = (label: string): string =>
  `<div aria-label="${label}" style="position: fixed; inset: 0; background: white">Saved.</div>`

test('[U44] text is unseen if it is missing, empty, off the screen, clipped or covered', async ({ page }) => {
  for (const [html, why] of [
    [ANSWER, /^$/],
    ['<p id="answer">404 Not Found</p>', /^is not there; the page shows "404 Not Found"/],
    ['<p id="answer" style="height: 20px"></p>', /^is empty/],
    [`<div style="height: 200vh"></div>${ANSWER}`, /^is outside the viewport/],
    [`<div style="height: 50px; overflow: auto"><div style="height: 60px"></div>${ANSWER}</div>`, /^is clipped/],
    [ANSWER + cover('Menu'), /^is covered by <div> in "Menu"/],
    [ANSWER + cover('Notices'), /^is covered by a toast: Saved/],
  ] as const) {
    await page.setContent(html)
    expect(await page.evaluate(whyUnseen, { selector: '#answer', text: '201' })).toMatch(why)
  }
})

test('[U44] a map that is cut off or scaled down too far is noticed, and so is an empty chart', async ({ page }) => {
  await page.setContent(`
    <section aria-label="Service map" style="width: 100px; font-size: 12px">
      <div data-testid="map-node" style="width: 80px; transform: scale(0.5)">orders</div>
      <div data-testid="map-node" style="width: 80px; margin-left: 50px">stock</div>
    </section>
    <div aria-label="Rate"><div class="uplot"><canvas></canvas></div></div>`)
  expect(await page.evaluate(mapFaults)).toEqual(['the map cuts off stock', 'the map has labels of 6.0 px'])

  const draw = (colour: string) =>
    page.locator('canvas').evaluate((canvas: HTMLCanvasElement, fillStyle) => {
      Object.assign(canvas.getContext('2d')!, { fillStyle }).fillRect(0, 10, 100, 2)
    }, colour)
  await draw('grey')
  expect(await page.evaluate(emptyCharts)).toEqual(['the chart "Rate" is empty'])
  await draw('blue')
  expect(await page.evaluate(emptyCharts)).toEqual([])
})
