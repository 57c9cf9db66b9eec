/** The value of the first header with this name, which must be in lower case. */
export function getHeader(head: { headers: [string, string][] }, name: string): string | undefined {
  return head.headers.find(([key]) => key.length === name.length && key.toLowerCase() === name)?.[1]
}
