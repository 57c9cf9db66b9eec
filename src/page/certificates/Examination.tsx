import { useStore } from 'zustand/react'
import { describeDefences, describeSolutions } from '../../course/certify/account.ts'
import { hasAccount, type Evidence } from '../../course/certify/self-study/evidence.ts'
import { estimateText, incidentsText, pointsText } from '../../course/certify/self-study/certificate-sheet.ts'
import { longDate } from '../../course/certify/wording.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { countText } from '../../views/reducers/units.ts'
import { computeOverallOutcome, secondsLeft, type Verification, type VerificationState } from './stores/verification.ts'
import { Button } from '../design/Button.tsx'
import { CertificateSheet } from './CertificateSheet.tsx'
import { Verdict } from './Verdict.tsx'
import { WhatItProves } from './WhatItProves.tsx'
import { getWorkTitle, WorkRow } from './WorkRow.tsx'
import styles from './verify.module.css'

/** [A16] An opened certificate: its claims, its work, and what this browser has found so far. */
export function Examination({ verification }: { verification: Verification }) {
  const state = useStore(verification)
  const { evidence, rows, running, grade } = state
  const outcome = computeOverallOutcome(state)
  return (
    <>
      <div className={styles.columns}>
        <div className={styles.stack}>
          <Verdict outcome={outcome ?? 'open'}>
            <Reasons state={state} />
            <Grading state={state} />
          </Verdict>
          <Claims evidence={evidence} />
        </div>
        {/* A forgery must not get to look like a certificate on the course's own site. */}
        {outcome === 'confirmed' && <CertificateSheet face={evidence} />}
      </div>
      <WhatItProves />
      <section className={styles.work} aria-labelledby="work">
        <h2 id="work">The work</h2>
        <ol>
          {rows.map((row, i) => (
            <WorkRow
              key={i}
              row={row}
              isRunning={running?.row === i}
              onGrade={rows.length > 1 ? () => grade(i) : null}
              isBusy={running !== null}
            />
          ))}
        </ol>
      </section>
    </>
  )
}

const MAX_REASONS = 3

function Reasons({ state }: { state: VerificationState }) {
  const { objection, rows, evidence } = state
  const outcome = computeOverallOutcome(state)
  if (outcome === null)
    return <p>The fingerprint matches, but anyone can make a file that matches. Grade the work to confirm it.</p>
  if (outcome === 'confirmed')
    return (
      <p>
        This browser has graded all the work again. It passes, with {pointsText(evidence.lessons)}. This does not prove
        who wrote it.
      </p>
    )
  const reasons = [
    ...(objection?.outcome === outcome ? [objection.reason] : []),
    ...rows
      .filter(({ result }) => result?.outcome === outcome)
      .map((row) => `${getWorkTitle(row)}: ${row.result!.reason}`),
  ]
  const confirmed = rows.filter(({ result }) => result?.outcome === 'confirmed').length
  return (
    <>
      {reasons.slice(0, MAX_REASONS).map((reason, i) => (
        <p key={i}>{escapeBidi(reason)}</p>
      ))}
      {reasons.length > MAX_REASONS && <p>The list below has {reasons.length - MAX_REASONS} more.</p>}
      {outcome === 'unrepeated' && (
        <p>
          This site therefore cannot tell whether the certificate is correct.
          {confirmed > 0 && ` It has confirmed ${confirmed} of its ${countText(rows.length, 'lesson')}.`}
          {objection === null && ' Its holder can pass the lessons on this site again, and save a new certificate.'}
        </p>
      )}
    </>
  )
}

function Grading({ state }: { state: VerificationState }) {
  const { rows, running, grade, stop } = state
  const done = rows.filter(({ result }) => result !== null).length
  if (running === null && done === rows.length) return null
  const seconds = secondsLeft(state)
  const time = seconds < 50 ? 'less than a minute' : `about ${countText(Math.round(seconds / 60), 'minute')}`
  const start = done === 0 ? 'Grade the work again' : 'Grade the rest'
  return (
    <>
      {running !== null && <progress aria-label="Grading" max={rows.length} value={done + running.share} />}
      <div className={styles.grading}>
        <Button variant={running ? 'secondary' : 'primary'} onPress={() => (running ? stop() : void grade())}>
          {running ? 'Stop' : start}
        </Button>
        <p>
          {running
            ? `Grading “${getWorkTitle(rows[running.row]!)}”. ${done} of ${rows.length} done, ${time} left.`
            : `${done > 0 ? `${done} of ${rows.length} done. ` : ''}Grading takes ${time}, in a sandbox in this tab.`}
        </p>
      </div>
    </>
  )
}

function Claims({ evidence }: { evidence: Evidence }) {
  const { name, kind, title, lessons, skills, covers, incidents, date, site, versions, fingerprint } = evidence
  const claims = [
    ['Name', name],
    [
      kind === 'exam' ? 'Passed' : 'Completed',
      kind === 'exam' ? title : `${title}, ${countText(lessons.length, 'lesson')}`,
    ],
    ...(covers
      ? ([
          ['Covers', `${covers.path === 'core' ? 'The core path' : 'The whole course'}, ${estimateText(covers)}`],
          ['Tested out of', covers.testedOut.join('; ') || 'Nothing'],
        ] as const)
      : []),
    ['Score', pointsText(lessons)],
    ...(kind === 'course'
      ? ([
          ['Solutions', describeSolutions(lessons)],
          ['Defences', describeDefences(lessons) || (hasAccount(evidence) ? 'None.' : 'Not recorded.')],
        ] as const)
      : []),
    ...(incidents ? ([['Incidents', incidentsText(incidents)]] as const) : []),
    ['Skills', skills.join('; ') || 'None'],
    ['Date', longDate(date)],
    ['Saved at', `${site} (course ${versions.course || 'unknown'}, Faultline ${versions.faultline || 'unknown'})`],
  ] as const
  return (
    <section className={styles.claims} aria-labelledby="claims">
      <h2 id="claims">What the certificate claims</h2>
      <dl>
        {claims.map(([term, text]) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>
              <bdi>{escapeBidi(text)}</bdi>
            </dd>
          </div>
        ))}
        <div>
          <dt>Fingerprint</dt>
          <dd>
            <code>{fingerprint}</code>
          </dd>
        </div>
      </dl>
      <p>
        If you have a printout, compare its name, score and fingerprint with these. The name and date cannot be verified
        {kind === 'course' &&
          `, nor can the claims about model solutions${incidents ? ', incidents' : ''} and defences`}
        .
      </p>
    </section>
  )
}
