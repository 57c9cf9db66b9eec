/**
 * The API of a SCORM 1.2 platform: a global `API` in a window around the lesson's. Its functions return text, such as
 * 'true' for a call that was accepted.
 */
export interface ScormApi {
  LMSInitialize(nothing: string): unknown
  LMSFinish(nothing: string): unknown
  LMSGetValue(name: string): unknown
  LMSSetValue(name: string, value: string): unknown
  LMSCommit(nothing: string): unknown
  LMSGetLastError(): unknown
  LMSGetErrorString(code: string): unknown
}

/** The maximum number of parent windows to search. */
const MAX_PARENT_WINDOWS = 10

/** Searches the windows around this one, then those around the window that opened it. */
export const findApi = (own: Window): ScormApi | null =>
  apiAround(own) ?? apiAround(own.opener as Window | null) ?? apiAround(own.top?.opener as Window | null)

function apiAround(first: Window | null | undefined): ScormApi | null {
  let at = first ?? null
  for (let i = 0; at !== null && i <= MAX_PARENT_WINDOWS; i++) {
    const api = apiOf(at)
    if (api !== null) return api
    at = at.parent === at ? null : at.parent
  }
  return null
}

function apiOf(window: Window): ScormApi | null {
  try {
    return (window as Window & { API?: ScormApi }).API ?? null
  } catch {
    // This window belongs to another site. The platform's window may still be around it.
    return null
  }
}
