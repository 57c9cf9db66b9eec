/** Returns the beginning of a text, cut after a whole line, and says how much is left out. */
export function truncateAtLine(text: string, most: number): string {
  if (text.length <= most) return text
  const end = text.lastIndexOf('\n', most)
  const kept = text.slice(0, end > most / 2 ? end : most)
  return `${kept}\n[${(text.length - kept.length).toLocaleString('en')} more characters are left out]`
}

/** Returns a Markdown code block that is valid for any content. */
export function toCodeFence(text: string, language = ''): string {
  const longest = Math.max(2, ...[...text.matchAll(/`{3,}/g)].map(([run]) => run.length))
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${text.replace(/\n$/, '')}\n${fence}`
}
