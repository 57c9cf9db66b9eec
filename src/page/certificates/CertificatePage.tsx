import { useMemo, useState } from 'react'
import { Link } from 'wouter'
import { VERSION, MAX_HOLDER_NAME_LENGTH } from '../../course/certify/self-study/evidence.ts'
import { VERIFY_PATH, type CertificateFields } from '../../course/certify/self-study/certificate-sheet.ts'
import { formatLocalDay, chooseAwardEdition, isEarned, printedName, type Award } from './stores/awards.ts'
import type { Certificates } from './stores/open.ts'
import { isComplete, aidOfNextPass } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress, useSettings } from '../shared/hooks.tsx'
import { accountFor } from './stores/lesson-account.ts'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { useHasInstructor } from '../shared/use-has-instructor.ts'
import { NotFound } from '../shared/NotFound.tsx'
import { useTitle } from '../shared/use-title.ts'
import { CertificateSheet } from './CertificateSheet.tsx'
import { Earned } from './Earned.tsx'
import { Missing } from './Missing.tsx'
import { useCertificates } from './use-certificates.ts'
import { WhatItProves } from './WhatItProves.tsx'
import styles from './certificate.module.css'

/** [A13] The learner's certificates of self-study. `chosen`: `course`, `core`, or the id of an exam. */
export default function CertificatePage({ chosen }: { chosen: string | undefined }) {
  useTitle('Your certificate')
  const certificates = useCertificates()
  const { loaded, byLesson } = useProgress((progress) => progress)
  const path = useSettings(({ corePath }) => (corePath ? 'core' : 'course'))
  if (certificates === null || !loaded) return null
  const awards = certificates.awards.map((one) => chooseAwardEdition(one, byLesson))
  const award = chosen
    ? awards.find((one) => nameOf(one) === chosen)
    : (awards.find((one) => isEarned(one, byLesson)) ?? awards.find((one) => nameOf(one) === path) ?? awards[0])
  if (award === undefined) return <NotFound what="This certificate" />
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <div className={styles.head}>
          <h1>Your certificate</h1>
          {awards.length > 1 && (
            <nav className={styles.choice} aria-label="Certificates">
              {awards.map((one) => (
                <Link key={nameOf(one)} href={`/certificate/${nameOf(one)}`} aria-current={one === award && 'page'}>
                  {one.kind === 'exam' ? one.cards[0]!.title : nameOf(one) === 'core' ? 'The core path' : 'The course'}
                  {isEarned(one, byLesson) && <small> earned</small>}
                </Link>
              ))}
            </nav>
          )}
        </div>
        <Certificate key={nameOf(award)} award={award} certificates={certificates} />
        <WhatItProves />
        <Afterword />
      </main>
    </>
  )
}

const nameOf = ({ kind, covers, cards }: Award): string =>
  kind === 'exam' ? cards[0]!.id : covers?.path === 'core' ? 'core' : kind

/** The page's address for other people: without parameters, which are private, and without special headers. */
const siteAddress = (): string => location.origin + location.pathname.replace(/isolated(\.html)?$/, '')

function Certificate({ award, certificates }: { award: Award; certificates: Certificates }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const typed = useSettings((settings) => settings.name)
  const { settings } = useAppStores()
  const [today] = useState(() => formatLocalDay(Date.now()))
  const name = printedName(typed)
  const earned = isEarned(award, byLesson)
  const evidence = useMemo(
    () => (earned && name !== '' ? certificates.evidenceOf(award, byLesson, { name, site: siteAddress() }) : null),
    [earned, name, certificates, award, byLesson],
  )
  const face = useMemo((): CertificateFields => {
    if (evidence !== null) return evidence
    if (earned)
      return { ...certificates.evidenceOf(award, byLesson, { name: 'Your name', site: '' }), fingerprint: null }
    const lessons = award.cards.map((card) => {
      const progress = byLesson[card.id]
      // The preview supposes that the learner passes the rest as they have begun it.
      const aid = isComplete(progress) ? progress!.aid : aidOfNextPass(progress)
      return { ...accountFor(card, { ...progress, aid }), points: card.points, pointsMax: card.points }
    })
    const version = VERSION
    return { ...award, version, name: name || 'Your name', date: today, site: '', lessons, fingerprint: null }
  }, [evidence, earned, certificates, award, byLesson, name, today])
  return (
    <div className={styles.columns}>
      <CertificateSheet face={face} />
      <div className={styles.side}>
        <h2>{earned ? 'You have earned this certificate' : 'This is a preview'}</h2>
        <label className={styles.name}>
          Your name, as it should be printed
          <input
            autoComplete="name"
            maxLength={MAX_HOLDER_NAME_LENGTH}
            value={typed}
            onChange={(event) => settings.getState().setName(event.target.value)}
          />
        </label>
        {earned ? <Earned award={award} certificates={certificates} evidence={evidence} /> : <Missing award={award} />}
      </div>
    </div>
  )
}

function Afterword() {
  const { school } = useAppStores()
  return (
    <div className={styles.afterword}>
      {useHasInstructor() && !school && (
        <p>
          Your instructor may also issue signed certificates. To get one, submit the work from each part’s record, or
          the saved sitting of an exam.
        </p>
      )}
      <p>
        Has someone sent you a certificate? <Link href={VERIFY_PATH}>Verify a certificate</Link>
      </p>
    </div>
  )
}
