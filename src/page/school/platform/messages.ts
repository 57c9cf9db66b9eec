import type { LessonCard } from '../../shared/stores/contract.ts'
import type { PlatformState } from './stores/state.ts'

export interface Message {
  isWarning: boolean
  title: string
  text: string
}

const MISSING = {
  result: 'Your learning platform did not receive your latest result.',
  work: 'Your learning platform did not receive your latest work.',
  connection: 'Your learning platform is not connected.',
}

const warning = (title: string, text: string): Message => ({ isWarning: true, title, text })

/** Says whether the platform has the learner's result. `open`: the lesson on the screen, if there is one. */
export function resultMessage(state: PlatformState, open: string | null, cards: readonly LessonCard[]): Message {
  const { problem, lesson, score } = state
  if (problem !== null) {
    return warning(
      MISSING[problem.missing],
      `${problem.reason}${problem.retry === null ? '' : ' This page keeps retrying.'}`,
    )
  }
  if (!state.isRecorded) {
    return warning(
      'Your learning platform records nothing in this session.',
      'The platform opened this page in preview or review mode.',
    )
  }
  const title = cards.find(({ id }) => id === lesson)?.title
  if (lesson !== null && open !== null && open !== lesson) {
    return warning(
      'Your learning platform has not received this lesson’s result.',
      `This window sends results only for “${title ?? lesson}”. ` +
        'Open this lesson from the platform, in this browser, to send its result.',
    )
  }
  if (score === null) return { isWarning: false, title: 'Connecting to your learning platform…', text: '' }
  const scope = title === undefined ? 'the course' : `“${title}”`
  const standing = `${Number((score * 100).toFixed(2))} out of 100 for ${scope}.`
  return {
    isWarning: false,
    title: state.hasRecovered
      ? 'Your results have now reached your learning platform.'
      : 'Your learning platform has your score:',
    text: state.hasRecovered ? `Your score is ${standing}` : standing,
  }
}

/** Says which files do not travel through the platform: those of the open lesson, or of all lessons on other pages. */
export function filesMessage(
  { tooLarge, elsewhere }: PlatformState,
  open: string | null,
  cards: readonly LessonCard[],
): Message | null {
  if (open !== null && tooLarge.includes(open)) {
    return warning(
      'The platform has no room for your files in this lesson.',
      'They are only in this browser. Download a backup to keep a copy.',
    )
  }
  if (open !== null && elsewhere.includes(open)) {
    return warning(
      'The platform has your result for this lesson, but not your files.',
      'Download a backup in the browser where you wrote them, and restore it here.',
    )
  }
  if (tooLarge.length === 0) return null
  const which =
    tooLarge.length > 1 ? `${tooLarge.length} lessons` : `“${cards.find(({ id }) => id === tooLarge[0])?.title}”`
  return {
    isWarning: false,
    title: `Your files for ${which} are only in this browser.`,
    text: 'The platform has no room for them.',
  }
}
