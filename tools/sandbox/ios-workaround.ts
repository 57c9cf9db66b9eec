const IS_IOS = 'globalThis.navigator&&(/iPad|iPhone|iPod/'

/**
 * Limits Pyodide's workaround for iOS to versions without JSPI. To avoid a bug of iOS 18, Pyodide calls C functions
 * through JavaScript on every iPhone and iPad (python/cpython#130418), and JSPI cannot suspend across such a call. Both
 * the glue and the loader test for iOS.
 */
export function limitIosWorkaround(script: string): string {
  if (!script.includes(IS_IOS))
    throw new Error(`this Pyodide has nothing like ${IS_IOS}: see tools/sandbox/ios-workaround.ts`)
  return script.replaceAll(IS_IOS, `!WebAssembly.Suspending&&${IS_IOS}`)
}
