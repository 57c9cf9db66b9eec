/** Formats a date as "20 December 2026"; '' if it is unknown. */
export const dateText = (ms: number | undefined): string =>
  ms === undefined ? '' : new Date(ms).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', year: 'numeric' })
