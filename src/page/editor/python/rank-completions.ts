/** HTTP methods for which services register functions, the most common first. */
const ROUTES = ['get', 'post', 'put', 'patch', 'delete']

/**
 * Returns a sort key that puts a likely name before all others; undefined for the rest. After `@app.` these are the
 * HTTP methods. After another dot they are names that occur elsewhere in the file: for a model, its own fields before
 * the dozens that every model has.
 */
export function likelySortKey(lineBefore: string, label: string, inFile: ReadonlySet<string>): string | undefined {
  if (!/\.\w*$/.test(lineBefore)) return undefined
  const at = /^\s*@[\w.]+\.\w*$/.test(lineBefore) ? ROUTES.indexOf(label) : -1
  if (at >= 0) return `!${at}`
  return inFile.has(label) ? `"${label}` : undefined
}

/** Returns the names in a text. */
export const extractIdentifiers = (text: string): ReadonlySet<string> => new Set(text.match(/\w+/g))
