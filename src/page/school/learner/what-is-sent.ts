/** [SC22] What the pages say about the work that reaches the school. */

export const ABOUT_CHECK =
  'When you press Check while online, your instructors see the result and your files, so they can help. Check is not graded.'

const DRAFTS = 'The school stores your drafts and progress, so that they follow you to other devices.'

export function whatIsSent({ isSignedIn, isLearner }: { isSignedIn: boolean; isLearner: boolean }): string {
  if (!isSignedIn) return 'Once you sign in, the school stores your drafts and progress.'
  if (!isLearner) return `${DRAFTS} It also keeps what you hand in.`
  return `${DRAFTS} Your class’s instructors and assistants do not see your drafts. They see what you hand in, your exams, and each lesson’s latest run of Check with its files. They also see how long the class as a whole takes for each step.`
}
