/**
 * The history of a lesson's files: for each browser that has edited them, the time of its last edit in seconds since
 * 1970. Only times of the same browser are compared, so clocks need not agree.
 */
export type VersionVector = Readonly<Record<string, number>>

/** Forgetting a browser is safe: it can only make two versions look concurrent, and those are merged. */
const MAX_BROWSERS = 4

/** Whether `later` contains every edit of `earlier`. */
export const dominates = (later: VersionVector, earlier: VersionVector): boolean =>
  Object.entries(earlier).every(([browser, time]) => (later[browser] ?? -1) >= time)

export const getLastEditTime = (version: VersionVector): number => Math.max(0, ...Object.values(version))

export const mergeVectors = (a: VersionVector, b: VersionVector): VersionVector =>
  Object.fromEntries(Object.keys({ ...a, ...b }).map((name) => [name, Math.max(a[name] ?? 0, b[name] ?? 0)]))

/** Returns the version after an edit in `browser`. `now` is in ms. */
export function bumpVersion(version: VersionVector, browser: string, now: number, most = MAX_BROWSERS): VersionVector {
  const others = Object.entries(version)
    .filter(([name]) => name !== browser)
    .sort(([, a], [, b]) => b - a)
  const time = Math.max(Math.floor(now / 1000), (version[browser] ?? 0) + 1)
  return { ...Object.fromEntries(others.slice(0, most - 1)), [browser]: time }
}
