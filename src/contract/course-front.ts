import type { Ns } from '../lib/time.ts'
import type { TextLanguage } from './language.ts'

/** The lesson from which Faultline's own demonstration is recorded. */
export const BUILT_IN_DEMONSTRATION = '04-resilience/01-timeouts'

/** What the first page says of a course, besides its title and its summary. */
export interface CourseFront {
  /** Of those two, and of what follows. */
  language?: TextLanguage | undefined
  /** [D75] Set for a course of an author's own lessons. `aims`: some of what they teach. */
  own?: { name: string; aims: string[] } | undefined
  demonstration?: Demonstration | undefined
}

/** A recorded run, in which one request is sent again and again. */
export interface Demonstration {
  lesson: string
  /** The service that gets the requests, and perhaps one that it calls. */
  services: string[]
  /** No fault affects the services themselves, so the map can say that they are ready. */
  areReady?: boolean
  /** A fault on the link to one of these services, and the word for it. */
  fault?: { to: string; word: string; from: Ns; until: Ns } | undefined
  chapters: Chapter[]
  calls: RecordedCall[]
  end: Ns
}

export interface Chapter {
  title: string
  said: string
  /** Of `said`, if the author wrote that. */
  language?: TextLanguage | undefined
  from: Ns
  /** The most telling moment, shown to people who prefer reduced motion. */
  shows: Ns
}

/** A call at the time of its outcome. Its `status` is 0 if it got no response. Only the visitor's calls have a `body`. */
export interface RecordedCall {
  t: Ns
  to: string
  status: number
  body?: string
}
