/**
 * [AU2] Lessons are rendered with HTML turned off, but diagrams and highlighted code come from libraries. So the result
 * is also held against a list of what a lesson's markup can be. No listed element makes a browser read its content as
 * raw text, and no attribute has a < or >. So this simple grammar sees the same tags as the browser does, and as the
 * code that later adds the glossary's terms.
 */
const ELEMENTS = new Set(
  [
    'a b blockquote br button code details div em figcaption figure h1 h2 h3 h4 h5 h6 hr i img input kbd label li ol p',
    'pre s section span strong sub summary sup table tbody td th thead tr ul',
    'svg circle defs ellipse g line marker path polygon polyline rect text tspan',
  ].flatMap((names) => names.split(' ')),
)

const TAG = /^<\/?([a-z][a-z0-9]*)((?:\s+[a-zA-Z][\w-]*(?:="[^"<>]*")?)*)\s*\/?>/
const ATTRIBUTE = /([\w-]+)(?:="([^"]*)")?/g

/** Attributes that run, load or submit something, whatever their value. */
const ACTIVE = /^(on|form|srcset$|ping$|background$|is$|autofocus$|popover)/i
const VALUES: Record<string, RegExp> = {
  href: /^(#|https:\/\/)/,
  src: /^data:image\/[\w+]+;base64,[\w+/=]*$/,
  name: /^tabs-\d+$/,
  type: /^(button|radio|checkbox)$/,
  // Only what highlighting, tables and diagrams set.
  style: /^(\s*(--shiki[\w-]*|color|background-color|text-align|min-width|font-[\w-]+)\s*:[\w\s#.%-]*(;|$))*$/,
}
/** A diagram may refer to its own arrow heads, but to nothing outside it. */
const FOREIGN_URL = /url\((?!#)|\\/i
const PAINTED = /^(fill|stroke|filter|mask|clip-path|cursor|marker)/i

function isSafe(name: string, value: string): boolean {
  if (ACTIVE.test(name) || (PAINTED.test(name) && (FOREIGN_URL.test(value) || value.includes('&')))) return false
  return !Object.hasOwn(VALUES, name.toLowerCase()) || VALUES[name.toLowerCase()]!.test(value)
}

/** Returns the beginning of the first tag that a lesson's text must not have; null if there is none. */
export function findUnsafeMarkup(html: string): string | null {
  for (let at = html.indexOf('<'); at >= 0; at = html.indexOf('<', at + 1)) {
    const [tag, element = '', attributes = ''] = TAG.exec(html.slice(at)) ?? []
    const isAllowed =
      tag !== undefined &&
      ELEMENTS.has(element) &&
      [...attributes.matchAll(ATTRIBUTE)].every(([, name, value = '']) => isSafe(name!, value))
    if (!isAllowed) return (tag ?? html.slice(at)).slice(0, 80)
    at += tag.length - 1
  }
  return null
}
