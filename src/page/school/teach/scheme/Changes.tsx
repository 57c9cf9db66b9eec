import type { LessonScheme } from '../../../../contract/scheme.ts'
import type { ClassScheme, SchemeChange } from '../../../../contract/school-scheme.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import common from '../../staff/teach.module.css'
import { COUNTS_AS, RELEASED } from './SchemeRow.tsx'

const editText = ({ counts, weight, release, isGroupWork }: Partial<LessonScheme>): string =>
  joinWithDots(
    counts !== undefined && COUNTS_AS[counts],
    weight !== undefined && `Weight ${weight}`,
    release !== undefined && `Results: ${RELEASED[release]}`,
    isGroupWork !== undefined && (isGroupWork ? 'Group work' : 'Individual work'),
  )

/** What has been edited in the scheme. */
export const Changes = ({
  saved,
  edits: { dropLowest, lessons = {} },
}: {
  saved: ClassScheme
  edits: SchemeChange
}) => (
  <ul aria-label="Changes" className={common.soft}>
    {dropLowest !== undefined && (
      <li>
        <b>Lowest grades to drop:</b> {dropLowest || 0}
      </li>
    )}
    {saved.lessons.map(
      ({ lesson, title }) =>
        lessons[lesson] && (
          <li key={lesson}>
            <b>{title}:</b> {editText(lessons[lesson])}
          </li>
        ),
    )}
  </ul>
)
