import type { ReactNode } from 'react'
import { useLocation } from 'wouter'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { findNextDestination } from '../../course/next-lesson.ts'
import { usePathName } from '../../course/use-path-name.ts'
import { Button } from '../../design/Button.tsx'
import type { FollowUp } from '../../lesson/stores/ports.ts'
import review from '../review/Review.module.css'

interface Props {
  id: string
  /** Going on is the lesser choice, and comes after the other buttons. */
  isQuiet?: boolean
  /** What the lesson has left to do, which comes first. */
  due?: FollowUp['due']
  /** Other buttons. */
  children?: ReactNode
}

/** Leads to whatever follows the lesson. */
export function Onward({ id, isQuiet = false, due, children }: Props) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const following = findNextDestination(useAppStores().cards, id, byLesson, usePathName())
  const next = due ?? following
  const [, navigate] = useLocation()
  return (
    <p className={review.buttons}>
      {isQuiet && children}
      <Button variant={isQuiet ? 'quiet' : 'primary'} onPress={() => navigate(next.path)}>
        {isQuiet ? 'Not now: continue the course' : next.button}
      </Button>
      {!isQuiet && children}
    </p>
  )
}
