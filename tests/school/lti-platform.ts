import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { exportJWK, generateKeyPair } from 'jose'

export const isNewSubmission = (score: Record<string, unknown>): boolean =>
  (score['https://canvas.instructure.com/lti/submission'] as { new_submission?: boolean } | undefined)
    ?.new_submission ?? true

/** A platform's endpoints on loopback. Unlike a real one, it can be made to fail. */
export async function startPlatform() {
  const { publicKey, privateKey } = await generateKeyPair('RS256')
  const keys = [await exportJWK(publicKey)]
  const state = {
    /** The status of its response to a score. With 0, it drops the connection. */
    status: 200,
    scores: [] as Record<string, unknown>[],
    /** The pages of its roster. */
    roster: [] as object[][],
    /** Its line items, and the requests for access tokens. */
    columns: [] as object[],
    assertions: [] as string[],
    /** Like Canvas, it refuses a new submission once it has had this many. */
    attempts: Infinity,
    /** Like Moodle, it cuts a score to this share of its maximum, and prefers a grade out of 100 that was typed there. */
    keeps: Infinity,
    typed: null as number | null,
    readsResults: true,
    paths: [] as string[],
  }
  function resultOf({ pathname, searchParams }: URL): object {
    const [userId, address] = [searchParams.get('user_id'), pathname.replace(/results$/, 'scores')]
    const last = state.scores.findLast((one) => one['userId'] === userId && String(one['at']).startsWith(address))!
    const share = Math.min(Number(last['scoreGiven']) / Number(last['scoreMaximum']), state.keeps)
    const resultScore = state.typed ?? Number((share * 100).toFixed(2))
    return { userId, ...(!Number.isNaN(resultScore) && { resultScore, resultMaximum: 100 }) }
  }
  const server = createServer(async (request, response) => {
    const [url, body] = [new URL(request.url!, site), await text(request)]
    state.paths.push(url.pathname)
    if (url.pathname === '/keys') return response.end(JSON.stringify({ keys }))
    if (url.pathname.includes('/token')) {
      state.assertions.push(new URLSearchParams(body).get('client_assertion')!)
      return response.end(JSON.stringify({ access_token: 'token', expires_in: 3600 }))
    }
    if (url.pathname === '/columns') return response.end(JSON.stringify(state.columns))
    if (url.pathname === '/roster') {
      const page = Number(url.searchParams.get('page'))
      if (page + 1 < state.roster.length) response.setHeader('link', `<${site}/roster?page=${page + 1}>; rel="next"`)
      return response.end(JSON.stringify({ members: state.roster[page] }))
    }
    if (url.pathname.endsWith('/results'))
      return response.writeHead(state.readsResults ? 200 : 401).end(JSON.stringify([resultOf(url)]))
    if (state.status === 0) return response.destroy()
    const score = { at: request.url, ...JSON.parse(body) }
    if (isNewSubmission(score) && state.scores.filter(isNewSubmission).length >= state.attempts)
      return response.writeHead(422).end()
    if (state.status === 200) state.scores.push(score)
    // Moodle's refusals have this body.
    return response.writeHead(state.status, { location: '/elsewhere' }).end('[]')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const site: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return Object.assign(state, { site, privateKey, close: () => void server.close() })
}
