/** [K39] What the search says about a common error message or question. Text between backticks is code. */
export interface Explanation {
  title: string
  /** A search finds it if it contains one of these. Case and punctuation do not count, and `…` stands for any words. */
  phrases: string[]
  /** The phrases also occur in messages that say more, so it is shown only if no other explanation is found. */
  isGeneral?: true
  meaning: string
  /** A question has none. */
  cause?: string
  fix: string
}
