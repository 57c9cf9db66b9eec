/**
 * Whether the browser is Safari, or another one with its engine, as on an iPhone. WebKit's rules for deleting a site's
 * data are not a feature that a page could test for, so this goes by name.
 */
export const isWebKit = (): boolean => /AppleWebKit/.test(navigator.userAgent) && !/Chrome\//.test(navigator.userAgent)

/** Whether a page of another origin shows this one in a frame. */
export function isInForeignFrame(): boolean {
  try {
    return window.top!.location.origin !== location.origin
  } catch {
    return true
  }
}
