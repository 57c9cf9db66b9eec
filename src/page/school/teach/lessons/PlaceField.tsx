import type { ClassLessons, ListedLesson, Place } from '../../../../contract/school-lessons.ts'
import { Select } from '../../staff/controls.tsx'
import styles from './lessons.module.css'

const valueOf = (place: Place): string => JSON.stringify(place)

export const parsePlaceField = ({ place }: Record<string, string>): Place | undefined =>
  place === undefined ? undefined : (JSON.parse(place) as Place)

/** [SC106] Where a lesson goes: a new one, or the one that is `moved`. The course's own stay in their parts. */
export function PlaceField({ list: { parts, lessons }, moved }: { list: ClassLessons; moved?: ListedLesson }) {
  const offered = parts.filter(({ id }) => !moved || moved.isAdded || moved.part.id === id)
  const inPart = (part: string) => lessons.filter((one) => one.part.id === part && (!one.isWithdrawn || one === moved))
  // Homework belongs neither in the part of an exam, nor after one.
  const usual = parts.findLast(({ id }) => !inPart(id).some(({ isSitting }) => isSitting)) ?? parts[0]!
  const part = moved?.part.id ?? usual.id
  const end = inPart(part).findIndex((one) => (moved ? one === moved : one.isSitting))
  const before = end < 0 ? inPart(part) : inPart(part).slice(0, end)
  return (
    <div className={styles.field}>
      <Select label="Place" name="place" defaultValue={valueOf({ part, after: before.at(-1)?.id ?? null })}>
        {offered.map(({ id, title }) => (
          <optgroup key={id} label={title}>
            <option value={valueOf({ part: id, after: null })}>First in “{title}”</option>
            {inPart(id)
              .filter((one) => one !== moved)
              .map((one) => (
                <option key={one.id} value={valueOf({ part: id, after: one.id })}>
                  After “{one.title}”
                </option>
              ))}
          </optgroup>
        ))}
      </Select>
    </div>
  )
}
