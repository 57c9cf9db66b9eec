import { Check, X } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Link } from 'wouter'
import type { GlossaryTerm } from '../../stores/contract.ts'
import { useAppStores } from '../../stores/index.ts'
import { countText } from '../../../views/reducers/units.ts'
import { CourseHeader } from '../course/CourseHeader.tsx'
import { groupByPart, type CoursePart } from '../course/lesson-position.ts'
import cta from '../course/MainLink.module.css'
import { RecordLink } from '../course/RecordLink.tsx'
import { questionsOf, termsOfPart, type Question } from '../course/review.ts'
import { useGlossary } from '../course/use-glossary.ts'
import { Button } from '../design/Button.tsx'
import { useTitle } from '../common/use-title.ts'
import { NotFound } from './NotFound.tsx'
import styles from './PartPage.module.css'

/** Closes a part of the course: what learners can do now, and its terms to recall. */
export function PartReview({ part: id }: { part: string }) {
  const { cards } = useAppStores()
  const glossary = useGlossary()
  const parts = groupByPart(cards)
  const part = parts.find((one) => one.id === id)
  useTitle(part === undefined ? '' : `Review: ${part.title}`)
  const questions = useMemo(
    () => (glossary === null ? [] : questionsOf(termsOfPart(glossary.terms, cards, id), glossary.terms)),
    [glossary, cards, id],
  )
  if (part === undefined) return <NotFound what="This part" />
  return (
    <>
      <CourseHeader />
      <main className={styles.main}>
        <p className={styles.kind}>Review of part {part.order}</p>
        <h1>{part.title}</h1>
        <RecordLink part={part} className={styles.kind} />
        {questions.length > 0 && <Terms key={questions.length} questions={questions} />}
        <h2>You can now</h2>
        <ul className={styles.objectives}>
          {part.cards.map((card) => (
            <li key={card.id}>
              <Link href={`/lesson/${card.id}`}>{card.title}</Link>
              <ul>
                {(glossary?.objectives[card.id] ?? []).map((objective) => (
                  <li key={objective}>{objective}</li>
                ))}
              </ul>
            </li>
          ))}
        </ul>
        <Onward next={parts[parts.indexOf(part) + 1]} />
      </main>
    </>
  )
}

const Onward = ({ next }: { next: CoursePart | undefined }) => (
  <p className={styles.start}>
    {next === undefined ? (
      <Link href="/certificate" className={cta.link}>
        Your certificate
      </Link>
    ) : (
      <>
        <Link href={`/part/${next.id}`} className={cta.link}>
          Next part
        </Link>
        <span>{next.title}</span>
      </>
    )}
  </p>
)

/** Asks for each term once. In the end, it names those that were not known at once. */
function Terms({ questions }: { questions: readonly Question[] }) {
  const [at, setAt] = useState(0)
  const [chosen, setChosen] = useState<readonly GlossaryTerm[]>([])
  const [missed, setMissed] = useState<readonly GlossaryTerm[]>([])
  const question = questions[at]
  if (question === undefined)
    return (
      <Result
        count={questions.length}
        missed={missed}
        onAgain={() => {
          setAt(0)
          setMissed([])
        }}
      />
    )
  const { term, asks, choices } = question
  const isFound = chosen.includes(term)
  const choose = (choice: GlossaryTerm) => {
    setChosen([...chosen, choice])
    if (choice !== term && !missed.includes(term)) setMissed([...missed, term])
  }
  const goOn = () => {
    setAt(at + 1)
    setChosen([])
  }
  return (
    <section className={styles.question} aria-labelledby="question">
      <h2 id="question">
        Which term is this?{' '}
        <small>
          {at + 1} of {questions.length}
        </small>
      </h2>
      <p className={styles.asks}>{isFound ? term.means : asks}</p>
      <ul>
        {choices.map((choice) => (
          <li key={choice.id}>
            <Button
              isDisabled={isFound || chosen.includes(choice)}
              icon={
                chosen.includes(choice) && (choice === term ? <Check aria-hidden="true" /> : <X aria-hidden="true" />)
              }
              onPress={() => choose(choice)}
            >
              {choice.term}
            </Button>
          </li>
        ))}
      </ul>
      <p role="status" className={styles.answer}>
        {answerText(chosen.at(-1), term)}
      </p>
      {isFound && (
        <Button key="go-on" variant="primary" autoFocus onPress={goOn}>
          {at + 1 < questions.length ? 'Next term' : 'Result'}
        </Button>
      )}
    </section>
  )
}

function answerText(last: GlossaryTerm | undefined, term: GlossaryTerm): string {
  if (last === undefined) return ''
  return last === term ? `Right: ${term.term}.` : `No. This is ${last.term}: ${last.means}`
}

function Result({ count, missed, onAgain }: { count: number; missed: readonly GlossaryTerm[]; onAgain(): void }) {
  const { cards } = useAppStores()
  const lessonOf = ({ lessons }: GlossaryTerm) => cards.find(({ id }) => lessons.includes(id))
  return (
    <section className={styles.question} aria-labelledby="result">
      <h2 id="result">
        {missed.length === 0
          ? `You knew all ${count} terms`
          : `You knew ${count - missed.length} of ${countText(count, 'term')} first time`}
      </h2>
      {missed.length > 0 && (
        <dl>
          {missed.map((term) => {
            const lesson = lessonOf(term)
            return (
              <div key={term.id}>
                <dt>{term.term}</dt>
                <dd>
                  {term.means}
                  {lesson !== undefined && (
                    <>
                      {' '}
                      <Link href={`/lesson/${lesson.id}`}>{lesson.title}</Link>
                    </>
                  )}
                </dd>
              </div>
            )
          })}
        </dl>
      )}
      <Button onPress={onAgain}>Try again</Button>
    </section>
  )
}
