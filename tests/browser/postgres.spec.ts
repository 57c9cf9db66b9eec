import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import { deadlock } from '../servers/postgres/lab.ts'
import { hashesOfRunsInFreshThread } from '../runtime/hashes.ts'
import { EMPTY_PAGE } from './page.ts'
import { expect, test } from './test.ts'

interface SandboxTests {
  hashesOf(requests: readonly RunRequest[]): Promise<string[]>
}

test('[J6] PostgreSQL: a deadlock hashes in Chromium as on Node', async ({ page }) => {
  test.setTimeout(300_000)
  const runs = [deadlock(1), deadlock(1)]
  const expected = await hashesOfRunsInFreshThread(runs)
  await page.goto(EMPTY_PAGE)
  await page.addScriptTag({ content: await bundleWorker('tests/runtime/browser-entry.ts') })
  expect(
    await page.evaluate(
      (requests) => (globalThis as unknown as { sandboxTests: SandboxTests }).sandboxTests.hashesOf(requests),
      runs,
    ),
  ).toEqual(expected)
})
