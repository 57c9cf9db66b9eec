import { minutesText } from '../../course/sitting/action-text.ts'
import { MS } from '../../lib/time.ts'
import type { Standing } from '../course/stores/unfinished.ts'

/** [U114] Says whether a sitting's clock runs, and what will start it. */
export function sittingText(standing: Standing): string {
  switch (standing.state) {
    case 'running':
      return `The clock is running, with ${minutesText(standing.left)} left.`
    case 'paused': {
      const { left, pauseLeft } = standing
      const limit = pauseLeft === null ? '' : `, or automatically in ${minutesText(pauseLeft * MS)}`
      return `Paused, with ${minutesText(left)} left. The clock resumes when you continue${limit}.`
    }
    case 'ended':
      return 'This sitting has ended. Open it to get your result.'
    case 'outdated':
      return 'The course has been updated since you began, so this sitting cannot be resumed.'
    case 'unknown':
      return 'This sitting could not be loaded, and its clock may be running.'
  }
}
