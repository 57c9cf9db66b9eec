import { ArrowRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { countText } from '../../views/reducers/units.ts'
import { groupByPart, type CoursePart } from '../course/lesson-position.ts'
import cta from '../course/MainLink.module.css'
import { getLearnerPath, getPathEnd, lengthText, nextLesson, summariseProgress } from '../course/next-lesson.ts'
import { hasOwnRecord, PATH_WORDS } from '../course/path-name.ts'
import { findPathAfter } from '../course/paths.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { usePath } from '../course/use-path.ts'
import styles from './PartPage.module.css'

/** The next part on the learner's path, or the path's end. */
export function AfterPart({ part }: { part: CoursePart }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const { path, name } = usePath()
  const next = groupByPart(path).find(({ order }) => order > part.order)
  if (next === undefined) {
    const end = getPathEnd(name)
    return (
      <Onward href={end.path} button={end.button}>
        This is the last part of {PATH_WORDS[name]}.
      </Onward>
    )
  }
  const { lessons, minutes } = summariseProgress(next.cards, byLesson)
  return (
    <Onward href={`/part/${next.id}`} button="Next part">
      Part {next.order}, {next.title}: {countText(lessons, 'lesson')}, about {lengthText(minutes)}.{' '}
      {!hasOwnRecord(name) && next.topics?.join(' · ')}
    </Onward>
  )
}

/** What is left of a path with its own record, or else the longer path that it is the beginning of. */
export function AfterPath({ own }: { own: PathName }) {
  const { cards, settings } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const open = nextLesson(getLearnerPath(cards, byLesson, own), '', byLesson)!
  if (!isComplete(byLesson[open.id]))
    return (
      <Onward href={`/lesson/${open.id}`} button="Continue">
        {open.title}. Your record appears here once you have passed every lesson.
      </Onward>
    )
  const { name } = findPathAfter(cards, own)!
  const path = getLearnerPath(cards, byLesson, name)
  const { lessons, finished, minutesLeft } = summariseProgress(path, byLesson)
  if (finished === lessons)
    return (
      <Onward href="/certificate" button="Your certificate">
        You have also finished {PATH_WORDS[name]}.
      </Onward>
    )
  const next = nextLesson(path, '', byLesson)!
  return (
    <Onward
      href={`/lesson/${next.id}`}
      button={`Continue with ${PATH_WORDS[name]}`}
      onFollow={() => settings.getState().choosePath(name)}
    >
      You have already passed {finished} of the {lessons} lessons of {PATH_WORDS[name]}, which ends with a certificate.
      The rest takes about {lengthText(minutesLeft)}, and begins with “{next.title}”.
    </Onward>
  )
}

interface OnwardProps {
  href: string
  button: string
  onFollow?(): void
  children: ReactNode
}

const Onward = ({ href, button, onFollow, children }: OnwardProps) => (
  <section className={styles.onward} aria-labelledby="onward">
    <h2 id="onward">What comes next</h2>
    <p>{children}</p>
    <Link href={href} className={cta.link} onClick={() => onFollow?.()}>
      {button}
      <ArrowRight aria-hidden="true" />
    </Link>
  </section>
)
