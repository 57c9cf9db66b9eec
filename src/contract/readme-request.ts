import type { SavedRequest } from './lesson.ts'

/** Reads a request that a README spells out as `METHOD URL JSON`. */
export function readmeRequest(name: string, written: string): SavedRequest {
  const [method = '', url = '', ...rest] = written.split(' ')
  const body = rest.join(' ')
  return { name, method, url, body, headers: body ? [['content-type', 'application/json']] : [] }
}
