/** The outside world: hosts that are not services of the lab. The lesson's MSW handlers answer for them (N3). */
export interface OutsideRequest {
  id: number
  method: string
  url: string
  headers: [string, string][]
  body: Uint8Array
  run?: OutsideRun | undefined
}
/** [N8] What a host knows of the run. The kernel keeps it, so it goes back with every checkpoint. */
export interface OutsideRun {
  /** The number of this request in the run. */
  request: number
  /** Milliseconds of virtual time since the run began, and the wall clock at that beginning. */
  now: number
  epoch: number
  /** The `state` of the host's latest response that had one. */
  state: string | null
  /** The requests whose callers left before the end of the response, and when the host noticed. */
  hangUps: [request: number, at: number][]
}
export interface OutsideResponse {
  status: number
  statusText: string
  headers: [string, string][]
  body: Uint8Array
  /** Milliseconds of virtual time until the answer. */
  delay: number
  /** [N8] For a body that takes time: the size of each part, and how many milliseconds after the head it leaves. */
  stream?: OutsideStream | undefined
  /** What the host's handlers want to know at its next request in this run. */
  state?: string | undefined
}
export interface OutsideStream {
  parts: [at: number, size: number][]
  end: number
  /** The connection is closed without the end of the body. */
  breaks: boolean
}
/** null: no handler answers this request. */
export type OutsideWorld = (request: OutsideRequest) => Promise<OutsideResponse | null>
