import fs from 'node:fs'
import type { ServerResponse } from 'node:http'
import path from 'node:path'
import { getMimeType } from 'hono/utils/mime'
import { serve, type RunningServer } from '../../../src/publish/site/serve.ts'
import { OWN_FILES } from '../../../src/node/output/own-files.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { followRecipe } from './recipes.ts'
import type { HostRules } from './rules.ts'

/** Where each file of a site is on disk, by its name. */
export type SiteFiles = Map<string, string>

/** Returns the files that a host publishes of a folder. `isLost`: the upload lacks this file. */
export function upload(rules: HostRules, folder: string, isLost?: (name: string) => boolean): SiteFiles {
  const all = listFiles(folder, isLost)
  const { files = Infinity, fileBytes = Infinity } = rules.limits ?? {}
  if (all.length > files) throw new Error(`${rules.name} refuses ${all.length} files`)
  const large = all.find((name) => fs.statSync(path.join(folder, name)).size > fileBytes)
  if (large) throw new Error(`${large} is too large for ${rules.name}`)
  return new Map(all.filter((name) => !rules.drops?.(name, all)).map((name) => [name, path.join(folder, name)]))
}

/** Serves files by a host's rules. A test may change `files` meanwhile, as a new deployment would. */
export function mockHost(rules: HostRules, files: SiteFiles): Promise<RunningServer> {
  const headersFor = rules.recipe && followRecipe(rules.recipe)

  function respond({ pathname, search }: URL, response: ServerResponse): void {
    if (!pathname.startsWith(rules.base)) return send(response, 404)
    const name = decodeURIComponent(pathname.slice(rules.base.length))
    if (rules.prettyUrls === 'redirected' && name.endsWith('.html') && files.has(name))
      return send(response.setHeader('location', pathname.replace(/((?<=\/)index)?\.html$/, '') + search), 308)
    const file =
      files.get(pathname.endsWith('/') ? `${name}index.html` : name) ??
      (rules.prettyUrls && files.get(`${name}.html`)) ??
      (rules.assumesSinglePageApp && !files.has('404.html') ? files.get('index.html') : undefined)
    if (file === undefined) return send(response, 404, files.get('404.html'))
    if (rules.cacheControl) response.setHeader('cache-control', rules.cacheControl)
    for (const [header, value] of headersFor?.(pathname) ?? []) response.appendHeader(header!, value!)
    send(response, 200, file)
  }

  return serve({
    root: [],
    port: 0,
    base: rules.base,
    before(request, response) {
      respond(new URL(request.url!, 'http://localhost'), response)
      return true
    },
  })
}

function send(response: ServerResponse, status: number, file?: string): void {
  response.writeHead(status, file ? { 'content-type': getMimeType(file) ?? 'application/octet-stream' } : {})
  response.end(file && response.req.method !== 'HEAD' ? fs.readFileSync(file) : undefined)
}

/** Returns the files of a site that a host leaves out. No browser needs .nojekyll or the list of files. */
export function unpublished(rules: HostRules, root: string): string[] {
  const published = upload(rules, root)
  return listFiles(root).filter((name) => !published.has(name) && name !== '.nojekyll' && name !== OWN_FILES)
}
