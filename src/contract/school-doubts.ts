/** [SC134] Why a school gives no grade for work that was handed in. Learners read `why`, and staff also `advice`. */
export const DOUBTS = {
  'not-run': {
    why: 'the work could not be graded',
    advice: 'Regrade the lesson, ask for the work again, or give points by hand.',
  },
  checks: {
    why: 'the lesson’s checks have to be corrected',
    advice: 'The model solution fails a withheld check or seed. Correct that, and then regrade the lesson.',
  },
  edits: {
    why: 'the work loses points, and changes files that do not count',
    advice:
      'If the lesson now counts those files, regrade it. Otherwise ask for the work again, or give points by hand.',
  },
  copied: {
    why: 'somebody else has handed in the same sitting',
    advice: 'Find out who sat it, and give each of them points by hand.',
  },
  name: {
    why: 'an instructor has to confirm whom an exception is meant for',
    advice:
      'A line of grading.yaml may be meant for them. Confirm their name under People, or identify the line’s learner by student number.',
  },
} as const

export type Doubt = keyof typeof DOUBTS
