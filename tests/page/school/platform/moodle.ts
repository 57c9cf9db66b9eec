/**
 * What Moodle makes of a learner's tracks with the default settings of mod/scorm/settings.php: grading method "Highest
 * grade", attempts grading "Highest attempt". Source: github.com/moodle/moodle, scorm_grade_user_attempt and
 * scorm_grade_user in mod/scorm/locallib.php, and mod/scorm/classes/completion/custom_completion.php.
 */

/** The values that a player has stored for one SCO in one attempt, by element. */
export type Track = Record<string, string>

/** `tracks`: those of all SCOs in all attempts. */
export const moodleGrade = (tracks: readonly Track[]): number =>
  Math.max(0, ...tracks.map((track) => Number(Number(track['cmi.core.score.raw'] ?? 0).toFixed(2))))

/** With the condition "Require status", one SCO that has passed or is completed is enough. */
export const isCompleteInMoodle = (tracks: readonly Track[]): boolean =>
  tracks.some((track) => ['passed', 'completed'].includes(track['cmi.core.lesson_status'] ?? ''))

/** Returns the values with which a learner re-enters a SCO. Source: scorm_check_mode in mod/scorm/lib.php */
export function launchValues(track: Track): Track {
  const kept = ['cmi.core.lesson_status', 'cmi.core.score.raw', 'cmi.suspend_data'].filter((name) => track[name])
  return {
    'cmi.core.student_id': 'learner-one',
    'cmi.core.lesson_mode': isCompleteInMoodle([track]) ? 'review' : 'normal',
    ...Object.fromEntries(kept.map((name) => [name, track[name]!])),
  }
}
