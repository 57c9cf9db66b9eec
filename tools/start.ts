import { parseArgs } from 'node:util'
import { INDEX_SETTING } from '../src/contract/packages.ts'
import { localIndexSetting } from '../src/node/packages/index-setting.ts'
import { UNPACKED_DIST } from '../src/node/system/paths.ts'
import { serve } from '../src/publish/site/serve.ts'
import { announcement } from './announce.ts'
import { BUILD_PLAN, makePage } from './build.ts'
import { followPlan } from './plan/follow.ts'
import { makeSetup, orExplain } from './setup.ts'
import { waitingFor } from './site/unfinished.ts'

/**
 * `npm start`: serves the app as soon as its lessons can run, and then finishes set-up and dist/.
 * `npm start -- --port 8080` chooses the port to try first.
 */
const DEFAULT_PORT = 4173

await orExplain('The start', async () => {
  const { values } = parseArgs({ options: { port: { type: 'string' } } })
  const port = Number(values.port ?? DEFAULT_PORT)
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Error(`--port ${values.port}: a port is a number from 1 to 65535`)
  await followPlan(BUILD_PLAN, async (make) => {
    const [index] = await Promise.all([localIndexSetting(), makePage(make)])
    const unfinished = waitingFor(UNPACKED_DIST, { editor: () => make('editor'), host: () => make('site') })
    const server = await serve({
      root: UNPACKED_DIST,
      port,
      before(request, response) {
        if (request.url !== `/${INDEX_SETTING}`) return unfinished(request, response)
        response.writeHead(200, { 'content-type': 'application/json' }).end(index)
        return true
      },
    })
    console.log(announcement(server, port))
    // Lessons run without these, so the server stays if they fail.
    await orExplain('Faultline is running, but the rest of set-up', async () => {
      // First alone, to leave a core for the browser.
      await make('editor')
      await Promise.all([makeSetup(make), make('site')])
    })
  })
})
