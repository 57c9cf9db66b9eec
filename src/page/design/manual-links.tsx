import type { ReactNode } from 'react'
import { manualReferences, manualRoute } from '../../lib/manual.ts'

/** Returns a message, or the part between `from` and `to`, with links to the pages of the manual that it names. */
export function withManualLinks(text: string, from = 0, to = text.length): ReactNode {
  if (!text.includes('docs/')) return text.slice(from, to)
  const parts: ReactNode[] = []
  let at = from
  for (const { file, anchor, ...found } of manualReferences(text)) {
    const [begin, end] = [Math.max(found.from, from), Math.min(found.to, to)]
    if (begin >= end) continue
    parts.push(
      text.slice(at, begin),
      <a key={begin} {...linkTo(manualRoute(file, anchor))} title="Open in the manual">
        {text.slice(begin, end)}
      </a>,
    )
    at = end
  }
  return [...parts, text.slice(at, to)]
}

/** A new tab leaves the lab running. A learning platform's page works only in its frame, so there the link stays in it. */
const linkTo = (route: string) =>
  window.parent === window ? { href: `${location.pathname}#${route}`, target: '_blank' } : { href: `#${route}` }
