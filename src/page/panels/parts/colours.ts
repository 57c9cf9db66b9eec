import { useSyncExternalStore } from 'react'

/** A canvas cannot use custom properties, so they are read once per theme. The key is the object that names them. */
const read = new WeakMap<object, { theme: string; colours: Record<string, string> }>()

let dark: { query: MediaQueryList; matches: boolean } | null = null

/** Asking a query makes the browser update the page's styles first, so it is asked only after a change. */
function darkness(): { query: MediaQueryList; matches: boolean } {
  if (dark !== null) return dark
  const query = matchMedia('(prefers-color-scheme: dark)')
  const known = { query, matches: query.matches }
  query.addEventListener('change', ({ matches }) => {
    known.matches = matches
  })
  return (dark = known)
}

const themeName = () => `${document.documentElement.dataset.theme ?? ''} ${darkness().matches}`

function subscribe(changed: () => void): () => void {
  const observer = new MutationObserver(changed)
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  darkness().query.addEventListener('change', changed)
  return () => {
    observer.disconnect()
    darkness().query.removeEventListener('change', changed)
  }
}

/**
 * Returns the values of custom properties in the present theme. `names` is an object such as `{ line: '--line' }`,
 * which must stay the same.
 */
export function useColours<Name extends string>(names: Readonly<Record<Name, string>>): Readonly<Record<Name, string>> {
  const theme = useSyncExternalStore(subscribe, themeName)
  let known = read.get(names)
  if (known?.theme !== theme) {
    const style = getComputedStyle(document.documentElement)
    known = {
      theme,
      colours: Object.fromEntries(
        Object.entries<string>(names).map(([key, name]) => [key, style.getPropertyValue(name).trim()]),
      ),
    }
    read.set(names, known)
  }
  return known.colours as Record<Name, string>
}
