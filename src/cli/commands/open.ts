import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { decodeText } from '../../contract/decode-text.ts'
import { savedFindingSchema, writeFindingLink } from '../../contract/finding-link.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { INDEX_SETTING } from '../../contract/packages.ts'
import { localIndexSetting } from '../../node/packages/index-setting.ts'
import { serve } from '../../publish/site/serve.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readFolder, withCluster } from '../../node/read-folder.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { openInBrowser } from '../open/browser.ts'
import { serveFolder } from '../open/served-folder.ts'
import { ensureFolderToken } from '../open/token.ts'
import { dim, printLine, strong } from '../output/print.ts'
import { pageFolders } from '../../publish/site/built-page.ts'

export interface OpenCommand {
  /** The port to try first. If it is taken, the next free one is used. */
  port: number
  browser: boolean
  cluster?: boolean
  finding?: string
}

/** `faultline open DIR`: opens the page on a folder of this machine, in any browser. */
export async function openCommand(dir: string, options: OpenCommand): Promise<number> {
  await check(dir, options.cluster)
  const finding = options.finding === undefined ? '' : `&finding=${await linkTo(options.finding)}`
  const [root, index] = await Promise.all([pageFolders(), localIndexSetting()])
  const folder = serveFolder(dir, ensureFolderToken, { cluster: options.cluster })
  const server = await serve({
    root,
    port: options.port,
    before(request, response) {
      // A built page never names the index of this machine's pip.
      if (request.url !== `/${INDEX_SETTING}`) return folder.answer(request, response)
      response.writeHead(200, { 'content-type': 'application/json' }).end(index)
      return true
    },
  })
  const address = `${server.url}?folder=${folder.token}${finding}#/folder`
  if (server.port !== options.port)
    printLine(
      dim(
        `\n  Port ${options.port} is in use, so the page is on port ${server.port}. Settings and progress are stored per port.`,
      ),
    )
  printLine(
    `\n  ${path.basename(path.resolve(dir))} is at ${strong(address)}\n  ${dim('Edits in the page are saved to the folder. Press Ctrl-C to stop.')}`,
  )
  if (options.browser) openInBrowser(address)
  await untilInterrupted()
  folder.close()
  await server.close()
  return OK
}

/** [E43] Packs a saved finding into a query parameter. */
async function linkTo(file: string): Promise<string> {
  const text = await readFile(file).then(decodeText, () => null)
  const saved = savedFindingSchema.safeParse(parseJson(text ?? ''))
  if (!saved.success)
    throw new UsageError(
      `--finding ${file}: ${text === null ? 'there is no such file' : 'it contains no finding'}. Pass a .json file written by \`faultline swarm --out\`.`,
    )
  return writeFindingLink(saved.data)
}

/** Reports what cannot be opened before the page is built. A folder without a lab is allowed. */
async function check(dir: string, cluster?: boolean): Promise<void> {
  if ((await stat(path.join(dir, 'lesson.md')).catch(() => null)) !== null) {
    throw new UsageError(`${dir} is a lesson, not a project. To edit it, use: npx faultline author ${dir}`)
  }
  withCluster(dir, (await readFolder(dir)).files, cluster)
}
