/** What an instructor has to know before uploading a SCORM package. `scos`: the identifiers of a package's SCOs. */
import { plural } from '../../lib/plural.ts'
import { isPerLesson } from './scorm.ts'

const ROOM = `Moodle's default frame is too small for a lab. Under "Appearance", set "Display package" to "New window"`

export function formatScormAdvice(scos: readonly string[]): string {
  if (!isPerLesson(scos)) {
    return `The platform gets one score for the course: the share of all points.
Moodle's default grade settings are right for it.
${ROOM},
"Height" to 100%, and "Display content structure in player" to "Disabled".
Do not upload it over a package that lists each lesson separately: Moodle would delete your learners' results.
To update such a package, build with --per-lesson (docs/teaching/LMS.md).`
  }
  return `The platform gets a score for each lesson.
With Moodle's default settings, one passed lesson gives 100 for the course.
Set "Grading method" to "Learning objects", and under "Completion conditions" require all SCOs to return a status.
${ROOM},
and "Height" to 100%.
Do not upload it over a package that was built as one SCO: Moodle would delete your learners' results (docs/teaching/LMS.md).`
}

/**
 * Returns the rest of a sentence about the earlier package. Moodle deletes the results of every SCO that a newer package lacks (scorm_parse_scorm in
 * mod/scorm/datamodels/scormlib.php).
 */
export function describeLostScos(before: readonly string[], scos: readonly string[]): string | null {
  const lost = before.filter((sco) => !scos.includes(sco))
  if (lost.length === 0) return null
  const danger = 'Uploading the new package in its place would delete'
  if (isPerLesson(before) !== isPerLesson(scos)) {
    const [layout, flag] = isPerLesson(before)
      ? ['a SCO for each lesson', 'with']
      : ['one SCO for the course', 'without']
    return `has ${layout}. ${danger} all of your learners' results. Build ${flag} --per-lesson.`
  }
  return (
    `has ${plural(lost.length, 'lesson')} no longer in the course: ${lost.join(', ')}. ` +
    `${danger} your learners' results for them. A lesson is identified by its folder, so keep the folder's name.`
  )
}
