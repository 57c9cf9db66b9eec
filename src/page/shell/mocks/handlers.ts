import { delay, http, HttpResponse, type RequestHandler } from 'msw'

/**
 * Failures of the page's own HTTP requests, which fetch only the sandbox's files, as they happen on real hosts. In
 * development, open the page with ?mock=NAME; tests pass the same handlers to their own server.
 */
export const SCENARIOS = {
  /** The host has the page but not its sandbox/ folder. */
  'sandbox-missing': [http.get('*/sandbox/*', () => new HttpResponse(null, { status: 404, statusText: 'Not Found' }))],
  /** The network is down. */
  'sandbox-offline': [http.get('*/sandbox/*', () => HttpResponse.error())],
  /** A captive portal answers every request with its own page and status 200. */
  'sandbox-captive': [http.get('*/sandbox/*', () => HttpResponse.html('<!doctype html><title>Sign in</title>'))],
  /** The response never ends. */
  'sandbox-stuck': [
    http.get('*/sandbox/*', async () => {
      await delay('infinite')
      return HttpResponse.error()
    }),
  ],
} satisfies Record<string, RequestHandler[]>

export type Scenario = keyof typeof SCENARIOS

export const isScenario = (name: string | null): name is Scenario => name !== null && Object.hasOwn(SCENARIOS, name)
