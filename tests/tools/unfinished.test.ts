import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { serve } from '../../src/publish/site/serve.ts'
import { waitingFor } from '../../tools/site/unfinished.ts'
import { tempFolder } from './temp.ts'

async function unfinishedSite() {
  const root = tempFolder({ 'index.html': 'page', 'editor/manifest.json': 'old' })
  const [asked, finished] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const editor = (): Promise<void> => {
    asked.resolve()
    return finished.promise
  }
  const server = await serve({ root, port: 0, before: waitingFor([root], { editor }) })
  onTestFinished(() => server.close())
  const response = fetch(`${server.url}editor/manifest.json`)
  await asked.promise
  return { root, url: server.url, finished, response }
}

it('serves the page at once, and a file that is being made only when it is finished', async () => {
  const { root, url, finished, response } = await unfinishedSite()
  expect(await (await fetch(url)).text()).toBe('page')
  fs.writeFileSync(path.join(root, 'editor/manifest.json'), 'new')
  finished.resolve()
  expect(await (await response).text()).toBe('new')
})

it('says that set-up has failed, in a response that no cache keeps', async () => {
  const { finished, response } = await unfinishedSite()
  finished.reject(new Error('no room'))
  const failed = await response
  expect([failed.status, failed.headers.get('cache-control')]).toEqual([503, 'no-store'])
  expect(await failed.text()).toContain('npm start')
})
