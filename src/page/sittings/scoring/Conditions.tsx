import { useState, type ReactNode } from 'react'
import { Timer } from 'lucide-react'
import { Link } from 'wouter'
import type { Lesson } from '../../../contract/lesson.ts'
import { MAX_SITTING_SEED } from '../../../contract/sitting.ts'
import { DAILY_MINUTES } from '../../../course/sitting/plan.ts'
import { pointsToPass } from '../../../course/sitting/score.ts'
import { findSeedForTasks } from '../../../course/sitting/seed-for-tasks.ts'
import { countText } from '../../../views/reducers/units.ts'
import { useHasInstructor } from '../../shared/use-has-instructor.ts'
import { usePathName } from '../../course/use-path-name.ts'
import { Button } from '../../design/index.ts'
import { Message } from '../../shared/Message.tsx'
import { TextField } from '../../panels/parts/fields.tsx'
import { Prerequisites } from './Prerequisites.tsx'
import { separateMarks } from './separate-marks.ts'
import styles from './sitting.module.css'

/** `children`: what there is to say about the last sitting. */
interface Props {
  title: string
  lesson: Lesson
  day: string | undefined
  /** A school draws the seed. */
  isDealt?: boolean
  children: ReactNode
  onBegin(seed: number): void
}

/** What a candidate agrees to. The clock starts when they press Begin. */
export function Conditions({ title, lesson, day, isDealt, children, onBegin }: Props) {
  const rules = lesson.sitting!
  const hasInstructor = useHasInstructor()
  const [typed, setTyped] = useState('')
  // People copy numbers with spaces, commas or points between the groups of digits.
  const digits = typed.replaceAll(/[\s,.']/g, '')
  const isValid = /^\d*$/.test(digits) && Number(digits) <= MAX_SITTING_SEED
  const path = usePathName()
  const isShort = path === 'short' && lesson.isInShortCourse && day === undefined && !isDealt
  const taught = isShort ? lesson.shortCourseTasks : undefined
  const begin = () =>
    onBegin(digits !== '' ? Number(digits) : taught ? findSeedForTasks(rules, taught, randomSeed) : randomSeed())
  return (
    <Message
      title={title}
      icon={<Timer />}
      action={
        <Button variant="primary" isDisabled={!isValid} onPress={begin}>
          Begin
        </Button>
      }
      other={<Link href={`/lesson/${lesson.id}`}>Look at the platform first</Link>}
    >
      {children}
      {day !== undefined && (
        <p>Everyone gets the same incident on {day}, and one attempt. The next incident starts at midnight UTC.</p>
      )}
      {isShort ? (
        <p>
          This is part of the short course.
          {taught && digits === '' && ' The problem that you get is one that its lessons cover.'}
        </p>
      ) : (
        day === undefined && !(path === 'on-call' && lesson.isOnCall) && <Prerequisites lessonId={lesson.id} />
      )}
      <ul className={styles.conditions}>
        <li>
          You have {countText(day === undefined ? lesson.minutes : DAILY_MINUTES, 'minute')} on a running platform.
        </li>
        <li>
          {rules.count === 1 || day !== undefined
            ? 'An email tells you that something is wrong.'
            : `${rules.count} tasks arrive by email, one every ${countText(rules.every, 'minute')}.`}{' '}
          Your edits take effect only when you deploy them.
        </li>
        <li>{pauseWords(rules.pause)}</li>
        <li>{separateMarks(rules)}</li>
        {day === undefined && (
          <li>
            You pass with {pointsToPass(rules)} of {lesson.points} points, if everything that worked before still works.
          </li>
        )}
      </ul>
      {day === undefined && !isDealt && (
        <div className={styles.seed}>
          <TextField
            label={
              hasInstructor
                ? 'Seed, if your instructor has given you one'
                : 'Seed (optional): the same number always gives the same tasks'
            }
            inputMode="numeric"
            value={typed}
            aria-invalid={!isValid}
            onChange={setTyped}
          />
          {!isValid && <p role="alert">A seed is a whole number of up to nine digits.</p>}
        </div>
      )}
    </Message>
  )
}

const randomSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0]! % (MAX_SITTING_SEED + 1)

function pauseWords(minutes: number | null): string {
  if (minutes === null) return 'You can pause or close the tab at any time. Either stops the clock.'
  if (minutes === 0) return 'You cannot pause. If you close the tab, the clock keeps running.'
  return `You can pause for ${countText(minutes, 'minute')} in total, and a closed tab counts as a pause. After that, the clock keeps running. Keep the tab visible: a browser may freeze a hidden tab, which also counts as a pause.`
}
