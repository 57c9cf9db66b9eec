import { BUILT_IN_DEMONSTRATION, type Chapter, type Demonstration } from '../../contract/course-front.ts'
import recorded from './recorded-run.json'

const chapters: Chapter[] = [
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

/** The story in recorded-run.json with its times (ns of virtual time), as recorded by tools/record-run.ts. */
export const BUILT_IN_RUN: Demonstration = {
  lesson: BUILT_IN_DEMONSTRATION,
  services: ['orders', 'payments'],
  areReady: true,
  fault: { to: 'payments', word: 'cut', from: recorded.cut[0]!, until: recorded.cut[1]! },
  chapters,
  calls: recorded.calls,
  end: 58e9,
}
