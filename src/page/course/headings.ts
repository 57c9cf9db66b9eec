/** Scrolls to a heading and focuses it, so that reading continues there. */
export function goToHeading(id: string): void {
  const heading =
    document.getElementById(id) ?? document.querySelector<HTMLElement>(`[data-former-id="${CSS.escape(id)}"]`)
  heading?.scrollIntoView()
  heading?.focus({ preventScroll: true })
}

/**
 * Returns the last section that begins in this upper part of the window, or else the first. Returns '' if the text is
 * folded away.
 */
export function sectionInView(sections: readonly { id: string }[], part: number): string {
  const headings = sections
    .map(({ id }) => document.getElementById(id))
    .filter((heading) => heading !== null && heading.offsetParent !== null)
  return (
    (headings.findLast((heading) => heading!.getBoundingClientRect().top < window.innerHeight * part) ?? headings[0])
      ?.id ?? ''
  )
}
