import type { Address } from '../../lab/stores/addresses.ts'

/** Converts the typed address to one of the lab; null if that is impossible. `orders:8001/docs` needs no http://. */
export function labUrl(typed: string): string | null {
  const text = typed.trim()
  const url = /^[a-z]+:\/\//i.test(text) ? text : `http://${text}`
  if (!URL.canParse(url) || text === '') return null
  const parsed = new URL(url)
  return parsed.protocol === 'http:' && parsed.hostname !== '' ? parsed.href : null
}

/** Explains that an address lacks a port, if its service does not listen on port 80; '' otherwise. */
export function explainMissingPort(url: string, services: readonly Address[]): string {
  const { hostname, port, pathname } = new URL(url)
  const service = services.find(({ name }) => name === hostname)
  if (!service || port !== '' || service.ports.length === 0 || service.ports.includes(80)) return ''
  return `${hostname} does not listen on port 80, the default for a URL without a port. It listens on ${service.ports.map((port) => `${port}: http://${hostname}:${port}${pathname}`).join(', ')}`
}

/** Returns the address of each service's documentation. */
export const listDocsUrls = (services: readonly Address[]): string[] =>
  suggestUrls(services).filter((url) => url.endsWith('/docs'))

/** Returns useful addresses: each service's start page, and FastAPI's documentation. */
export const suggestUrls = (services: readonly Address[]): string[] =>
  services
    .filter(({ broker }) => broker === undefined)
    .flatMap(({ name, ports }) =>
      ports.slice(0, 1).flatMap((port) => [`http://${name}:${port}/docs`, `http://${name}:${port}/`]),
    )
