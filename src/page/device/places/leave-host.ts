/** Reloads the page without its host. */
export function leaveHost(): void {
  const own = new URL(location.href)
  own.searchParams.delete('host')
  location.replace(own)
}
