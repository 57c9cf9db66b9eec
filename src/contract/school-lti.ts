import type { SignInResponse } from './school.ts'

/** What a learning platform says about itself when the school is added to it as an LTI 1.3 tool. */
export interface Registration {
  /** Where people open the platform, separated by spaces. Its services must have one of these origins. */
  site: string
  issuer: string
  clientId: string
  /** Separated by spaces. */
  deployments: string
  authUrl: string
  tokenUrl: string
  keysUrl: string
  /** The audience of a request for an access token, if the platform wants another than its token URL. */
  audience?: string
}

export interface Login {
  /** The platform's page that says who the user is. */
  url: string
  state: string
  /** Stays in this browser, so that no other can finish the login. */
  proof: string
}

/** An instructor is asked to choose lessons for the platform's course. */
export interface Choice {
  ticket: string
  isMultiple: boolean
  lessons: { id: string; title: string }[]
}

/** Somebody has opened an activity. */
export interface ActivityLaunch {
  session: SignInResponse
  /** The page to open. */
  path: string
  /** The class of the platform's course, unless they are no member of it. */
  classId?: string
  /** Why an instructor should check the class's dates first. */
  notice?: string
}

export type LaunchResult = ActivityLaunch | { choice: Choice }

/** What the browser posts to the platform once lessons are chosen. */
export interface DeepLinkResponse {
  url: string
  jwt: string
}

/** `differs`: the platform has accepted the score, but its gradebook shows something else. */
export type ScoreState = 'waiting' | 'retrying' | 'failed' | 'differs' | 'sent'

/** A class that belongs to a platform's course. */
export interface LinkedClass {
  hasRoster: boolean
  /** The columns of the platform's gradebook. `problem` has a line for each cause, which names its learners. */
  columns: { id: string; title: string; counts: Record<ScoreState, number>; problem: string }[]
  /** The titles of the lessons that have grades, but no column. */
  withoutColumn: string[]
  /** Why the course's columns could not be read; '' if they were. */
  columnsProblem: string
}

export interface RosterChange {
  added: number
  removed: number
}

/** Stands for the total where the id of a lesson could stand. Those all have a slash. */
export const TOTAL = 'total'
