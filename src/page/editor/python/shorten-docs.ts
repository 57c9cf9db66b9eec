/** The maximum number of lines to keep of a signature. */
const MAX_SIGNATURE_LINES = 8
const KEPT = 4

/**
 * Shortens Pyright's documentation to a few lines of the signature. `app.get` has 25 arguments, which would push the
 * description out of view. Typing a call still shows each argument.
 */
export function shortenDocs(markdown: string): string {
  return markdown.replace(
    /^```python\n(.*?\()\n(.*?)\n(\).*?)\n```/s,
    (whole, begin: string, inside: string, end: string) => {
      const lines = inside.split('\n')
      if (lines.length + 2 <= MAX_SIGNATURE_LINES || end.includes('\n')) return whole
      return ['```python', begin, ...lines.slice(0, KEPT), `    ...  # ${lines.length - KEPT} more`, end, '```'].join(
        '\n',
      )
    },
  )
}
