/** The story in recorded-run.json with its times (ns of virtual time), as recorded by tools/record-run.ts. */
export const lesson = '04-resilience/01-timeouts'
export const end = 58e9
/** Virtual seconds per second of playback. */
export const speed = 3

interface Chapter {
  title: string
  said: string
  from: number
  /** The most telling moment, shown to people who prefer reduced motion. */
  shows: number
}

export const chapters: readonly Chapter[] = [
  {
    title: 'Healthy',
    said: 'When you look up an order, the orders service asks payments whether it is paid.',
    from: 0,
    shows: 13.5e9,
  },
  {
    title: 'Cut off',
    said: 'The link to payments is down. Each new request fails, although orders itself is healthy.',
    from: 14e9,
    shows: 27.5e9,
  },
  {
    title: 'Fixed',
    said: 'The same fault, with three more lines of code: orders responds without payments.',
    from: 28e9,
    shows: 45.5e9,
  },
  { title: 'Recovered', said: 'The link is restored, and orders asks payments again.', from: 46e9, shows: 57.5e9 },
]
