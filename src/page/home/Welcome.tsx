import { Check } from 'lucide-react'
import { Link } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import { useSchoolSlots } from '../shared/school-slots.ts'
import { lengthText } from '../course/next-lesson.ts'
import { hasOwnRecord, PATH_WORDS } from '../course/path-name.ts'
import { listPaths } from '../course/paths.ts'
import { RecordedRun } from '../course/RecordedRun.tsx'
import { BUILT_IN_RUN } from '../course/recorded-story.ts'
import { StartButton } from '../course/StartButton.tsx'
import { useNextLesson } from '../course/use-path.ts'
import styles from './Welcome.module.css'

/** The top of the first page, for a visitor who has not begun. */
export function Welcome() {
  const { title: given, summary, front, host, school } = useAppStores()
  const { own, language, demonstration = own ? undefined : BUILT_IN_RUN } = front
  const title = own?.name ?? given
  const place = host === null ? 'in this tab' : 'on this computer'
  const first = useNextLesson()
  const { agenda, nextStep } = useSchoolSlots()
  return (
    <div className={styles.hero}>
      <div>
        <h1 className={styles.title} {...(title && language)}>
          {title === '' ? <>Learn microservices by breaking&nbsp;them</> : title}
        </h1>
        <p className={styles.lede} {...(summary && language)}>
          {summary !== '' ? (
            summary
          ) : own ? (
            `Each lesson runs real Python services ${place}, and checks the code that you write.`
          ) : (
            <>
              Build real FastAPI services and run them as a small cluster {place}. Cut the network between them, and
              prove that they recover.
            </>
          )}
        </p>
        <p className={styles.audience}>
          {title === '' && 'For people who know some Python. '}
          <Length />{' '}
          {school ? (
            <Link href="/school">a signed certificate</Link>
          ) : (
            <Link href="/certificate">a certificate of self-study</Link>
          )}
          .
          {title === '' && !school ? ' Free, with no account and nothing to install.' : ' There is nothing to install.'}
        </p>
        {nextStep ??
          (first !== undefined && (
            <div className={styles.start}>
              <StartButton first={first} />
              <span>
                <span {...first.language}>{first.title}</span>
                <small>The first lesson takes {first.minutes} min</small>
              </span>
            </div>
          ))}
      </div>
      {agenda ?? (demonstration ? <RecordedRun run={demonstration} /> : <Aims />)}
    </div>
  )
}

/** [D75] Stands where a course has no demonstration. */
function Aims() {
  const { own, language } = useAppStores().front
  return (
    <section className={styles.aims} aria-labelledby="aims">
      <h2 id="aims">You will be able to</h2>
      <ul {...language}>
        {own?.aims.map((aim) => (
          <li key={aim}>
            <Check aria-hidden="true" />
            {aim}
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Begins a sentence that ends with the certificate. It names the shortest path. */
function Length() {
  const { cards } = useAppStores()
  const [shortest] = listPaths(cards)
  if (shortest && hasOwnRecord(shortest.name))
    return `Take ${PATH_WORDS[shortest.name]} in about ${lengthText(shortest.minutes)}, or go on to`
  return shortest ? `${shortest.name === 'core' ? 'The core path has ' : ''}${shortest.length}, and` : 'It ends with'
}
