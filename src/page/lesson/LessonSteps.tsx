import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useLesson } from '../lab/index.ts'
import { useCommand } from '../workbench/commands/use-command.ts'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import { IconButton } from '../design/index.ts'

/** Links to the previous and the next lesson. */
export function LessonSteps() {
  const lesson = useLesson()
  const command = useCommand()
  const place = useLessonPosition(lesson.id)
  if (place === null) return null
  return (
    <>
      <IconButton
        label={place.previous === undefined ? 'Previous lesson' : `Previous: ${place.previous.title}`}
        keys="Alt+Shift+["
        isDisabled={place.previous === undefined}
        onPress={() => command('previous-lesson')}
      >
        <ChevronLeft />
      </IconButton>
      <IconButton
        label={place.next === undefined ? 'Next lesson' : `Next: ${place.next.title}`}
        keys="Alt+Shift+]"
        isDisabled={place.next === undefined}
        onPress={() => command('next-lesson')}
      >
        <ChevronRight />
      </IconButton>
    </>
  )
}
