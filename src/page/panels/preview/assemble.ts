import redocScript from 'redoc/bundles/redoc.standalone.js?gzipped'
import swaggerScript from 'swagger-ui-dist/swagger-ui-bundle.js?gzipped'
import swaggerStyles from 'swagger-ui-dist/swagger-ui.css?gzipped'
import { gunzipBody } from '../../../lib/decompress.ts'
import type { BufferedResponse } from '../../lab/index.ts'
import { rewriteLocationAccess } from './rewrite-location.ts'
import { moduleGraph } from './modules.ts'
import { shimStorage, type SiteStorage } from './shim-storage.ts'
import { shimLocation } from './shim-location.ts'
import { shim } from './shim.ts'

/** The frame's own policy: it can fetch nothing, whatever the service's page contains. Modules are data: scripts. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' data:; style-src 'unsafe-inline'; img-src data: blob:; font-src data:; media-src data: blob:; worker-src blob:"

interface Assembled {
  html: string
  /** Addresses that the page requested from outside the lab and could not get. */
  missing: string[]
}

/**
 * Files that FastAPI's documentation pages would load from a CDN. They are part of this page, and load when first used.
 */
const KEPT: [RegExp, address: string][] = [
  [/\/swagger-ui-dist@[^/]*\/swagger-ui-bundle\.js$/, swaggerScript],
  [/\/swagger-ui-dist@[^/]*\/swagger-ui\.css$/, swaggerStyles],
  [/\/redoc@[^/]*\/bundles\/redoc\.standalone\.js$/, redocScript],
]

async function fetchKept(address: string): Promise<string> {
  const { ok, body, status } = await fetch(address)
  if (!ok || !body) throw new Error(`${address} returned ${status}. Reload the page.`)
  return (await gunzipBody(body)).text()
}

/** FastAPI's ReDoc page requests these, but works without them. */
const NEEDLESS = /^https:\/\/fonts\.googleapis\.com\//

/**
 * Turns a service's page into a single document, because the frame itself can load nothing. It starts with the shim,
 * and contains the lab's scripts, styles and images. `load` fetches an address from the lab; `mark` is the message that
 * the document sends when it is left.
 */
export async function assemblePage(
  answer: BufferedResponse,
  load: (url: string) => Promise<BufferedResponse>,
  kept: SiteStorage,
  mark: string,
): Promise<Assembled> {
  const page = new DOMParser().parseFromString(new TextDecoder().decode(answer.body), 'text/html')
  const base = page.querySelector('base[href]')?.getAttribute('href')
  const baseUrl = new URL(base ?? answer.url, answer.url).href
  const missing: string[] = []

  const textOf = async (url: string): Promise<string | null> => {
    const got = await of(url)
    return got && new TextDecoder().decode(got.body)
  }
  const of = async (url: string): Promise<BufferedResponse | null> => {
    const found = /^http:\/\//.test(url) ? await load(url).catch(() => null) : null
    if (found && found.status < 400) return found
    missing.push(url)
    return null
  }
  const each = (selector: string, attribute: string, replace: (element: Element, url: string) => Promise<void>) =>
    Promise.all(
      [...page.querySelectorAll(selector)].map(async (element) => {
        const value = element.getAttribute(attribute)!
        if (!/^(data|blob):/.test(value)) await replace(element, new URL(value, baseUrl).href)
      }),
    )

  const scriptOf = async (url: string): Promise<string | null> => {
    const text = await textOf(url)
    return text === null ? null : rewriteLocationAccess(text)
  }
  const modules = moduleGraph(scriptOf, bareNames(page, baseUrl))
  await each('script[src]', 'src', async (script, url) => {
    const ours = KEPT.find(([pattern]) => pattern.test(url))
    const isModule = script.getAttribute('type')?.toLowerCase() === 'module'
    const text = isModule
      ? await modules.link(`import ${JSON.stringify(url)}`, baseUrl)
      : ours
        ? await fetchKept(ours[1])
        : await scriptOf(url)
    for (const name of ['src', 'integrity', 'crossorigin']) script.removeAttribute(name)
    script.setAttribute('data-src', url)
    setScript(script, text ?? '')
  })
  await Promise.all(
    [...page.querySelectorAll('script:not([data-src])')].map(async (script) => {
      const text = rewriteLocationAccess(script.textContent)
      // Swagger UI shows the host of its specification, which it reads from here.
      const whole = text.includes('SwaggerUIBundle(')
        ? text.replace(
            /(\burl:\s*)(['"])([^'"\n]+)\2/,
            (_, before: string, quote: string, url: string) => `${before}${quote}${new URL(url, baseUrl).href}${quote}`,
          )
        : text
      setScript(
        script,
        script.getAttribute('type')?.toLowerCase() === 'module' ? await modules.link(whole, baseUrl) : whole,
      )
    }),
  )
  for (const script of page.querySelectorAll('script[data-src]')) script.removeAttribute('data-src')
  await each('link[rel~="stylesheet"][href]', 'href', async (link, url) => {
    if (NEEDLESS.test(url)) return link.remove()
    const ours = KEPT.find(([pattern]) => pattern.test(url))
    const style = page.createElement('style')
    style.textContent = ours ? await fetchKept(ours[1]) : await textOf(url)
    link.replaceWith(style)
  })
  await each('img[src]', 'src', async (image, url) => {
    const got = await of(url)
    if (got) image.setAttribute('src', await dataUrl(got))
  })
  // ReDoc would resolve it against the document's own address, which does not exist.
  await each('redoc[spec-url]', 'spec-url', async (redoc, url) => redoc.setAttribute('spec-url', url))
  await each('iframe[src], frame[src], embed[src]', 'src', async (frame, url) => {
    frame.removeAttribute('src')
    missing.push(`${url} (a frame)`)
  })
  for (const element of page.querySelectorAll('*')) {
    for (const { name, value } of element.attributes)
      if (/^on/i.test(name)) element.setAttribute(name, rewriteLocationAccess(value))
  }
  for (const refresh of page.querySelectorAll('meta[http-equiv="refresh" i]')) {
    const [, seconds = '0', url = ''] =
      /^\s*([\d.]+)\s*(?:[;,]\s*(?:url\s*=\s*)?['"]?(.*?)['"]?\s*)?$/i.exec(refresh.getAttribute('content') ?? '') ?? []
    const script = page.createElement('script')
    setScript(
      script,
      `setTimeout(() => { labLocation.href = ${JSON.stringify(new URL(url, baseUrl).href)} }, ${Number(seconds) * 1000})`,
    )
    refresh.replaceWith(script)
  }
  for (const element of page.querySelectorAll(
    'base, meta[http-equiv="Content-Security-Policy" i], link[rel~="icon"], link[rel~="modulepreload"], script[type="importmap" i]',
  ))
    element.remove()

  const shims = `{ const inside = (${String(shim)})(); (${String(shimLocation)})(inside, ${JSON.stringify(answer.url)}, ${JSON.stringify(mark)}); (${String(shimStorage)})(inside, ${JSON.stringify(kept)}) }`
  const head = `<meta http-equiv="Content-Security-Policy" content="${POLICY}"><base href="${attribute(baseUrl)}"><script>${inScript(shims)}</script><script type="importmap">${inScript(modules.importMap())}</script>`
  page.head.insertAdjacentHTML('afterbegin', head)
  return { html: `<!doctype html>${page.documentElement.outerHTML}`, missing }
}

/** Returns the module names that the page's import map defines. */
function bareNames(page: Document, baseUrl: string): Record<string, string> {
  const names: Record<string, string> = {}
  for (const map of page.querySelectorAll('script[type="importmap" i]')) {
    try {
      for (const [name, url] of Object.entries(
        (JSON.parse(map.textContent) as { imports?: Record<string, string> }).imports ?? {},
      ))
        names[name] = new URL(url, baseUrl).href
    } catch {
      /* Ignore an invalid map, as browsers do. */
    }
  }
  return names
}

/** Escapes text that would end the script, or hide its end. */
const inScript = (text: string): string => text.replaceAll(/<(?=\/script|script|!--)/gi, '\\x3c')

function setScript(script: Element, text: string): void {
  script.textContent = text.replaceAll(/<\/script/gi, '<\\/script')
}

const attribute = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;')

export function dataUrl({ headers, body }: Pick<BufferedResponse, 'headers' | 'body'>): Promise<string> {
  const type = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? 'application/octet-stream'
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(reader.result as string)
    reader.onerror = () => reject(reader.error!)
    reader.readAsDataURL(new Blob([body as BlobPart], { type }))
  })
}
