/**
 * Promise integration of WebAssembly (JSPI): a stack of the program waits for a promise of JavaScript's. TypeScript
 * does not know it yet.
 */
type Call<Result> = (...args: number[]) => Result
const integration = WebAssembly as unknown as {
  Suspending?: new (call: Call<number | Promise<number>>) => WebAssembly.ImportValue
  promising?: (call: Call<void>) => Call<Promise<void>>
}

export const canSuspend = (): boolean => integration.Suspending !== undefined

/** An import whose caller is suspended while its promise is open. */
export const suspending = (call: Call<number | Promise<number>>): WebAssembly.ImportValue =>
  new integration.Suspending!(call)

const wrappers = new WeakMap<Call<void>, Call<Promise<void>>>()

/** An export that can be suspended. Making its wrapper costs more than most calls, so that is done once. */
export function promising(call: Call<void>): Call<Promise<void>> {
  let wrapper = wrappers.get(call)
  if (!wrapper) wrappers.set(call, (wrapper = integration.promising!(call)))
  return wrapper
}
