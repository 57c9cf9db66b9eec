import type { Report } from '../../../contract/sitting.ts'

/** What each line of an incident report asks. */
export const QUESTIONS: Report = {
  service: 'Which service caused the incident?',
  felt: 'What did customers notice?',
  cause: 'What triggered the incident?',
  repair: 'What was changed?',
  prevention: 'What will catch a mistake like this before customers do?',
}
