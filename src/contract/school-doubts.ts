/** [SC134] Why a school gives no grade for work that was handed in. Learners read `why`, and staff also `advice`. */
export const DOUBTS = {
  'not-run': {
    why: 'the work could not be graded',
    advice: 'Regrade the lesson, ask for the work again, or override the grade.',
  },
  checks: {
    why: 'the lesson’s checks have to be corrected',
    advice: 'The model solution fails a withheld check or seed. Correct that, and then regrade the lesson.',
  },
  edits: {
    why: 'the work lost points, and it changes files that are not graded',
    advice:
      'If the lesson now grades those files, regrade it. Otherwise ask for the work again, or override the grade.',
  },
  copied: {
    why: 'somebody else has handed in the same sitting',
    advice: 'Find out who sat it, and override each person’s grade.',
  },
  name: {
    why: 'an instructor must confirm which learner a grading exception applies to',
    advice:
      'A line of grading.yaml may refer to this learner. Confirm their name under People, or identify the line’s learner by student number.',
  },
} as const

export type Doubt = keyof typeof DOUBTS
