import { Hourglass } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import { selectRequiredLessons } from '../../contract/course-editions.ts'
import { aidText, defenceText, UNSUPERVISED_DEFENCE } from '../../course/certify/account.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { ColumnHeads } from '../design/ColumnHeads.tsx'
import { finishedWith } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { accountFor } from './stores/lesson-account.ts'
import { isInherited } from '../shared/stores/progress/split-lesson-passes.ts'
import { countText } from '../../views/reducers/units.ts'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { dateText } from '../course/dates.ts'
import { findPart, type PartOrPath } from '../course/path-as-part.ts'
import { useHasInstructor } from '../shared/use-has-instructor.ts'
import { Button } from '../design/Button.tsx'
import { useTitle } from '../shared/use-title.ts'
import { Message } from '../shared/Message.tsx'
import { NotFound } from '../shared/NotFound.tsx'
import styles from './RecordPage.module.css'

/** The record of a finished part or path: a page to print, and the learner's work as a file that can be graded again. */
export function RecordPage({ part: id }: { part: string }) {
  const { cards } = useAppStores()
  const isLoaded = useProgress((progress) => progress.loaded)
  const byLesson = useProgress((progress) => progress.byLesson)
  const part = findPart(cards, id)
  if (part === undefined) return <NotFound what="This part" />
  if (!isLoaded) return null
  const passed = finishedWith(part.cards, byLesson)
  const required = selectRequiredLessons(part.cards).length
  if (passed !== null) return <Record part={{ ...part, cards: passed }} added={required - passed.length} />
  return (
    <Message
      title={`${part.title} is not finished yet`}
      icon={<Hourglass />}
      action={<Link href="/progress">Your progress</Link>}
    >
      Your record appears here once all checks of its {required} lessons have passed.
    </Message>
  )
}

/** `added`: how many lessons the part has gained since the learner finished it. */
function Record({ part, added }: { part: PartOrPath; added: number }) {
  useTitle(`${part.title}: record`)
  const byLesson = useProgress((progress) => progress.byLesson)
  const name = useSettings((settings) => settings.name)
  const setName = useSettings((settings) => settings.setName)
  const { title } = useAppStores()
  const hasInstructor = useHasInstructor()
  const { school } = useAppStores()
  const counted = part.cards.filter((card) => !isInherited(card, byLesson[card.id]!))
  const sum = (key: 'points' | 'pointsMax') => +counted.reduce((all, { id }) => all + byLesson[id]![key], 0).toFixed(2)
  const accounts = part.cards.map((card) => ({ id: card.id, ...accountFor(card, byLesson[card.id]) }))
  const last = Math.max(...part.cards.map(({ id }) => byLesson[id]?.finished ?? 0))
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <p className={styles.kind}>
          {title || 'Faultline'}, {part.path ? 'record' : `record of part ${part.order}`}
        </p>
        <h1>{part.title}</h1>
        <input
          className={styles.name}
          aria-label="Your name"
          placeholder="Type your name"
          autoComplete="name"
          value={name}
          onChange={(event) => setName(event.target.value)}
        />
        <p>
          passed all checks of {part.cards.length === 1 ? 'this lesson' : `these ${part.cards.length} lessons`}
          {last > 0 && `, the last on ${dateText(last)}`}.
        </p>
        <table className={styles.lessons}>
          <ColumnHeads titles={['Lesson', 'Points', 'Finished', 'Model solution']} />
          <tbody>
            {accounts.map(({ id, title, aid, defence }) => (
              <tr key={id}>
                <th scope="row">
                  {title}
                  {defence && <small>Defence, not supervised: {defenceText(defence)}</small>}
                </th>
                <td>
                  {counted.some((card) => card.id === id)
                    ? `${byLesson[id]!.points} of ${byLesson[id]!.pointsMax}`
                    : 'Included in first half'}
                </td>
                <td>{dateText(byLesson[id]!.finished)}</td>
                <td>{aidText(aid)}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">Total</th>
              <td>
                {sum('points')} of {sum('pointsMax')}
              </td>
              <td colSpan={2} />
            </tr>
          </tfoot>
        </table>
        <p className={styles.advisory}>
          {added > 0 && `The ${part.path ? 'path' : 'part'} has since gained ${countText(added, 'lesson')}. `}
          This record was made in the learner’s own browser, and is not signed. “Not used” means that the attempt that
          passed did not open the model solution; other help is not recorded.
          {accounts.some(({ defence }) => defence) && ` ${UNSUPERVISED_DEFENCE}`}
          {hasInstructor && !school && ' For a grade, the instructor runs the same checks on the submitted files.'}
        </p>
        <Actions part={part} />
      </main>
    </>
  )
}

function Actions({ part }: { part: PartOrPath }) {
  const { progress, settings, loadLesson, school } = useAppStores()
  const hasInstructor = useHasInstructor()
  const [problem, setProblem] = useState('')
  const without = part.cards.filter(({ id }) => progress.getState().byLesson[id]?.work === undefined)
  const save = async () => {
    try {
      const { saveRecord } = await import('./save-record.ts')
      await saveRecord(part, settings.getState().name, progress.getState().byLesson, loadLesson)
      setProblem('')
    } catch (error) {
      setProblem(`The files could not be collected: ${getErrorMessage(error)}`)
    }
  }
  return (
    <section className={styles.actions} aria-label="Print or save">
      <p>
        <Button variant="primary" onPress={() => window.print()}>
          Print
        </Button>
        <Button variant="quiet" onPress={() => void save()}>
          Save the work as a zip
        </Button>
      </p>
      <p>
        The zip holds each lesson’s files as they passed, with their results.
        {school
          ? ' For a grade, choose “Hand in” in each lesson.'
          : hasInstructor && ' Submit it to your instructor, who can grade it with “faultline grade”.'}
      </p>
      <p>
        Each finished {part.path ? 'lesson' : 'part'} counts towards <Link href="/certificate">your certificate</Link>.
      </p>
      {without.length > 0 && (
        <p>
          Not in the zip, because the passing files were not saved: {without.map(({ title }) => title).join(', ')}. Open
          the lesson and check again to add it.
        </p>
      )}
      <p role="alert">{problem}</p>
    </section>
  )
}
