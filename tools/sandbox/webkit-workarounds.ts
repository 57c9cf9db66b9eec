const IS_IOS = 'globalThis.navigator&&(/iPad|iPhone|iPod/'

/**
 * Limits Pyodide's workaround for iOS to versions without JSPI. To avoid a bug of iOS 18, Pyodide calls C functions
 * through JavaScript on every iPhone and iPad (python/cpython#130418), and JSPI cannot suspend across such a call. Both
 * the glue and the loader test for iOS.
 */
export function limitIosWorkaround(script: string): string {
  if (!script.includes(IS_IOS))
    throw new Error(`this Pyodide has nothing like ${IS_IOS}: see tools/sandbox/webkit-workarounds.ts`)
  return script.replaceAll(IS_IOS, `!WebAssembly.Suspending&&${IS_IOS}`)
}

const FROM_DOUBLE = /\b(_Py(?:Long|Float)_FromDouble)=(Module\["\1"\]=wasmExports\["\w+"\])/g

/**
 * Keeps optimised JavaScript from passing numbers directly to Python. In WebKitGTK 2.54, once the top tier (FTL) has
 * compiled Pyodide's conversion, Python receives the low 32 bits of a double in place of its value: 15647236273 becomes
 * 92798976, and a service's clock jumps back. A call through a proxy is not affected, and the interpreter executes the
 * same instructions, so logs stay the same. WebKit's test in tests/browser/determinism.spec.ts fails without this.
 */
export function passDoublesIndirectly(glue: string): string {
  if (glue.match(FROM_DOUBLE)?.length !== 2)
    throw new Error(`this Pyodide has nothing like ${FROM_DOUBLE}: see tools/sandbox/webkit-workarounds.ts`)
  return glue.replace(FROM_DOUBLE, '$1=new Proxy($2,{})')
}
