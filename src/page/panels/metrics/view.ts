import type { Moment } from '../../workbench/time/moment.ts'

/** What each view of the Metrics panel gets. */
export interface ViewProps {
  moment: Moment
  /** How much of the view is visible without scrolling, in px. */
  height: number
}
