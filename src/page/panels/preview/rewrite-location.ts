const READS = 'href|hash|search|pathname|host|hostname|port|protocol|origin|assign|replace|reload|toString'

/** Matches a `location` that the script declares, destructures or has as a parameter. */
const OWN =
  /\b(?:const|let|var|function|class|import)\s+location\b|\{[^{}()]*\blocation\b\s*(?:[,=][^{}]*)?\}\s*=|\((?:[^()]*,)?\s*\{?\s*location\s*[,=})][^()]*\)?\s*(?:=>|\{)|\blocation\s*=>/

/**
 * Makes a script use the shim's `location`. The real one cannot be replaced, does not report navigation, and has an
 * empty host. This only replaces text. Other ways of writing it work as far as they can in a document without an
 * address.
 */
export function rewriteLocationAccess(script: string): string {
  const withOwner = script.replaceAll(
    new RegExp(
      `(?<![\\w$.])(?:window|document|self|globalThis|top|parent)\\.location\\b(?=\\.(?:${READS})\\b|\\s*=(?![=>])|\\s*[^\\w\\s$.:=])`,
      'g',
    ),
    'labLocation',
  )
  // If the script defines the name itself, it means something else.
  if (OWN.test(withOwner)) return withOwner
  return withOwner.replaceAll(
    new RegExp(`(?<![\\w$.])location(?=\\.(?:${READS})\\b|\\s*\\))|(?<=^|[;{}\\n)]\\s*)location(?=\\s*=(?![=>]))`, 'g'),
    'labLocation',
  )
}
