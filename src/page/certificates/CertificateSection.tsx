import { Link } from 'wouter'
import { listAwards, chooseAwardEdition } from './stores/awards.ts'
import { finishedWith, isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { waysToCertificate } from '../course/next-lesson.ts'
import { listPathsAsParts } from '../course/path-as-part.ts'
import { PATH_WORDS } from '../course/path-name.ts'
import { useHasInstructor } from '../shared/use-has-instructor.ts'
import styles from './CertificateSection.module.css'

/** The progress page's way to the certificate, and [A17] the switch for learners in a class. */
export function CertificateSection() {
  const { cards, platform, school, settings } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const hasInstructor = useHasInstructor()
  const recorded = listPathsAsParts(cards).filter((path) => finishedWith(path.cards, byLesson))
  const isEarned = listAwards('', cards, {}).some((award) =>
    chooseAwardEdition(award, byLesson).cards.every(({ id }) => isComplete(byLesson[id])),
  )
  if (school)
    return (
      <section aria-labelledby="certificate">
        <h2 id="certificate">Certificate</h2>
        <p>
          This page shows the results of Check. For an official grade, choose “Hand in” in a lesson. Your grades and
          signed certificates are under <Link href="/school">Your classes</Link>.
        </p>
      </section>
    )
  return (
    <section aria-labelledby="certificate">
      <h2 id="certificate">Certificate</h2>
      <p>
        {isEarned ? 'You have earned' : `${waysToCertificate(cards)} to earn`} a certificate of self-study.{' '}
        <Link href="/certificate">{isEarned ? 'Your certificate' : 'See a preview'}</Link>
      </p>
      {recorded.map(({ id, path }) => (
        <p key={id}>
          You have a <Link href={`/record/${id}`}>record of {PATH_WORDS[path]}</Link>.
        </p>
      ))}
      {platform === null && (
        <label className={styles.choice}>
          <input
            type="checkbox"
            checked={hasInstructor}
            onChange={({ target }) => settings.getState().setInClass(target.checked)}
          />
          I am taking this course in a class
        </label>
      )}
      {hasInstructor && (
        <p>
          Your instructor grades the files that you submit: a lesson’s downloaded project, the zip from a part’s record,
          or a saved sitting.
        </p>
      )}
    </section>
  )
}
