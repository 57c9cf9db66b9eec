import fs from 'node:fs'
import type { ServerResponse } from 'node:http'
import path from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { sha256 } from '../../src/node/system/files.ts'
import { DIST } from '../../src/node/system/paths.ts'
import type { ImageManifest } from '../../src/process/image.ts'
import { serve, type RunningServer, type ServeOptions } from '../../src/publish/site/serve.ts'

const BASE = '/courses/autumn/'

/** A site that a test can update, break and take off the network. */
export interface ChangingSite {
  url: string
  /** Responses that replace the site's files. */
  instead: Record<string, (response: ServerResponse) => void>
  asked: string[]
  setOnline(isOnline: boolean): Promise<void>
}

export async function serveChangingSite(root: ServeOptions['root']): Promise<ChangingSite> {
  const instead: ChangingSite['instead'] = {}
  const asked: string[] = []
  const start = (port: number) =>
    serve({
      root,
      port,
      base: BASE,
      before(request, response) {
        const name = request.url!.split('?')[0]!.slice(BASE.length)
        asked.push(name)
        instead[name]?.(response)
        return name in instead
      },
    })
  let server: RunningServer | null = await start(0)
  const { url, port } = server
  async function setOnline(isOnline: boolean): Promise<void> {
    await server?.close()
    server = isOnline ? await start(port) : null
  }
  return { url, instead, asked, setOnline }
}

const read = (name: string): Buffer => fs.readFileSync(path.join(DIST, name))

/** Gives the site of dist/ another rare.zip, which has packages such as itsdangerous. */
export function updateSandbox({ instead }: ChangingSite): void {
  const archive = gunzipSync(read('sandbox/rare.zip.gz'))
  archive[10]! ^= 1
  const manifest = JSON.parse(read('sandbox/manifest.json').toString()) as ImageManifest
  manifest.files.find((file) => file.path === 'rare.zip')!.sha256 = sha256(archive)
  instead['sandbox/rare.zip.gz'] = (response) => response.end(gzipSync(archive, { level: 1 }))
  instead['sandbox/manifest.json'] = (response) => response.end(JSON.stringify(manifest))
}

/** Gives the site of dist/ another version of the page, which has the tag `<meta name="updated">`. */
export function updatePage({ instead }: ChangingSite): void {
  const worker = read('service-worker.js').toString().replace('"version":"', '"version":"new')
  const page = read('index.html').toString().replace('</head>', '<meta name="updated"></head>')
  instead['service-worker.js'] = (response) => response.setHeader('content-type', 'text/javascript').end(worker)
  instead[''] = instead['index.html'] = (response) => response.setHeader('content-type', 'text/html').end(page)
}
