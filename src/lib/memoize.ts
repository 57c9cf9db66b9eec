/** Returns the function with a memory of its latest results. Its arguments must be plain data. */
export function memoize<A extends unknown[], R>(compute: (...given: A) => R, most: number): (...given: A) => R {
  const known = new Map<string, R>()
  return (...given) => {
    const key = JSON.stringify(given)
    const result = known.has(key) ? known.get(key)! : compute(...given)
    known.delete(key)
    known.set(key, result)
    if (known.size > most) known.delete(known.keys().next().value!)
    return result
  }
}
