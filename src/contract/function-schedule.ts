/** A function that is called at certain times. Plain data. */
export interface FunctionSchedule {
  name: string
  /** The service of the function. */
  function: string
  /** rate(5 minutes), cron(0 12 * * ? *) or at(2026-01-31T12:00:00), in UTC */
  expression: string
  /** The event, as JSON; by default the one that says that it is time. */
  input?: string
  /** `StartDate` and `EndDate`, in ms since 1970. */
  start?: number
  end?: number
  /** A rule of EventBridge, or EventBridge Scheduler. */
  kind: 'rule' | 'scheduler'
}
