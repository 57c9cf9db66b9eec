import type { RunRequest } from '../../src/contract/run.ts'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { numpyLab } from '../process/packs/lab.ts'
import { hashesOfRunsInFreshThread } from '../runtime/hashes.ts'
import { withPicker } from './folder-picker.ts'
import { EMPTY_PAGE, editorReady, openLesson, servicesReady } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })

interface SandboxTests {
  hashesOf(requests: RunRequest[]): Promise<string[]>
}
const runInPage = (requests: RunRequest[]): Promise<string[]> =>
  (globalThis as unknown as { sandboxTests: SandboxTests }).sandboxTests.hashesOf(requests)

function packsFetchedBy(page: Page): string[] {
  const fetched: string[] = []
  page.on('request', (request) => {
    const pack = /\/packs\/(\w+)\.zip/.exec(request.url())?.[1]
    if (pack !== undefined) fetched.push(pack)
  })
  return fetched
}

test('[P13] NumPy returns the same bits in Chromium as in Node', async ({ page }) => {
  const requests = [numpyLab(1), numpyLab(2)]
  const expected = await hashesOfRunsInFreshThread(requests)
  await page.goto(EMPTY_PAGE)
  await page.addScriptTag({ content: await bundleWorker('tests/runtime/browser-entry.ts') })
  expect(await page.evaluate(runInPage, requests)).toEqual(expected)
})

test('[P13] a folder gets NumPy without asking for it', async ({ page }) => {
  const fetched = packsFetchedBy(page)
  await withPicker(page, {
    'compose.yaml': 'services: {shop: {build: ./shop, command: uvicorn main:app --host 0.0.0.0 --port 8001}}\n',
    'shop/main.py':
      'import numpy\nfrom fastapi import FastAPI\napp = FastAPI()\n@app.get("/")\ndef spectrum(): return numpy.fft.rfft([1, 1]).real.tolist()\n',
    'checks/test_shop.py': 'def test_spectrum(lab):\n    assert lab.get("http://shop:8001/").json() == [2, 0]\n',
  })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('1 of 1 checks')).toBeVisible({ timeout: 120_000 })
  expect(fetched).toEqual(['numpy'])
})

for (const [lesson, packs] of [
  ['07-models/01-serving', ['numpy']],
  ['01-rest-apis/02-errors', []],
] as const)
  test(`[P13] the lesson ${lesson} fetches only the packs that it imports`, async ({ page }) => {
    const fetched = packsFetchedBy(page)
    await openLesson(page, `./#/lesson/${lesson}`)
    await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
    await servicesReady(page, 'orders')
    expect(fetched).toEqual(packs)
  })
