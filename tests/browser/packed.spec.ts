import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { packImage } from '../../src/publish/site/pack-image.ts'
import { encodeXz } from '../../src/publish/site/xz.ts'
import type { ImageManifest } from '../../src/process/image.ts'
import { IMAGE } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { hashesInFreshThread, hashesOfRunsInFreshThread } from '../runtime/hashes.ts'
import { runRequest, SINGLE } from '../runtime/labs.ts'
import { FIXTURE_SITE } from './fixture-site/paths.ts'
import { expect, test } from './test.ts'

const SEEDS = [1, 2]

interface SandboxTests {
  hashes(seeds: readonly number[]): Promise<string[]>
  hashesOf(requests: unknown[]): Promise<string[]>
}

const hashInPage = (seeds: readonly number[]): Promise<string[]> =>
  (globalThis as unknown as { sandboxTests: SandboxTests }).sandboxTests.hashes(seeds)

/** The service imports rarely used packages of both archives. */
const RARE = runRequest(
  { ...SINGLE, 'main.py': `import itsdangerous, jmespath\nprint(itsdangerous.__name__)\n${SINGLE['main.py']}` },
  { virtualTime: 2e9 },
)

/** Returns the site as hosts get it, but packed at a low level, because the best one would take a minute. */
async function packedSite(): Promise<string> {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-packed-'))
  fs.symlinkSync(path.join(FIXTURE_SITE, 'assets'), path.join(root, 'assets'))
  fs.copyFileSync(path.join(FIXTURE_SITE, 'index.html'), path.join(root, 'index.html'))
  fs.cpSync(path.join(FIXTURE_SITE, 'sandbox/worker.js'), path.join(root, 'sandbox/worker.js'))
  await packImage(IMAGE, path.join(root, 'sandbox'), { target: 'host', xzOf: (job) => encodeXz(job, 0) })
  return root
}

test('[L1] [K50] a sandbox that came packed over a network: a run hashes as on Node, and nothing is fetched before that no start reads', async ({
  page,
}) => {
  test.setTimeout(200_000)
  const expected = await hashesInFreshThread(SEEDS)
  const root = await packedSite()
  const server = await serve({ root, port: 0 })
  try {
    const fetched: string[] = []
    page.on('request', (request) => {
      const name = path.basename(new URL(request.url()).pathname)
      // The manifest is fetched again, to confirm that the site has not changed.
      const isAgain = name === 'manifest.json' && fetched.includes(name)
      // The other pieces of the archives follow in the background, at a time of their own.
      const isLaterPiece = /^\d+-/.test(name)
      if (request.url().includes('/sandbox/') && !isAgain && !isLaterPiece) fetched.push(name)
    })
    await page.goto(`${server.url}#/glossary`)
    const code = await bundleWorker('tests/runtime/browser-entry.ts')
    await page.addScriptTag({ content: code })
    expect(await page.evaluate(hashInPage, SEEDS)).toEqual(expected)
    expect(fetched.slice(0, 3).sort()).toEqual(['first.xz', 'manifest.json', 'worker.js'])
    await expect.poll(() => fetched.length).toBe(6)
    expect([fetched[3], ...fetched.slice(4).sort()]).toEqual(['more.bin.xz', 'common.bin.gz', 'common.bin.gz'])
    const rare = await page.evaluate(
      (request) => (globalThis as unknown as { sandboxTests: SandboxTests }).sandboxTests.hashesOf([request]),
      RARE,
    )
    expect(rare).toEqual(await hashesOfRunsInFreshThread([RARE]))
    expect(fetched.slice(6)).toEqual(['rare.zip.gz', 'cloud.zip.gz'])

    // The next visit starts from the files that the first engine has unpacked.
    const { snapshot } = JSON.parse(fs.readFileSync(path.join(IMAGE, 'manifest.json'), 'utf8')) as ImageManifest
    const isStored = async (hash: string) => (await caches.match(`sandbox/unpacked/${hash}`)) !== undefined
    await expect.poll(() => page.evaluate(isStored, snapshot!.sha256), { timeout: 60_000 }).toBe(true)
    await page.reload()
    await page.addScriptTag({ content: code })
    expect(await page.evaluate(hashInPage, SEEDS)).toEqual(expected)
    expect(fetched.filter((name) => name === 'first.xz')).toHaveLength(1)
  } finally {
    await server.close()
    fs.rmSync(root, { recursive: true, force: true })
  }
})
