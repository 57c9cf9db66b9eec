import type { World } from '../../kernel/index.ts'
import { numberRequest, formatRequestLine, type PlainRequest, type Scenario } from './scenario.ts'
import { describeMissingResponse, SentRequests, getResponseStatus } from './sent-requests.ts'

/** [E23] Sends the user's set-up requests, one after the other. Returns why one of them failed, or null. */
export async function sendSetUp(world: World, requests: readonly PlainRequest[]): Promise<string | null> {
  const client = new SentRequests(world)
  for (const [i, request] of requests.entries()) {
    const sent = client.send(`setup-${i + 1}`, request)
    await client.settle()
    const status = getResponseStatus(sent)
    if (status === 0 || status >= 400)
      return `${formatRequestLine(request)} of the setup ${status > 0 ? `got ${status}` : `got no response: ${describeMissingResponse(sent)}`}`
  }
  return null
}

export const listSetUpRequests = ({ setup = [] }: Pick<Scenario, 'setup'>): PlainRequest[] =>
  setup.map((request, i) => numberRequest(request, i + 1))
