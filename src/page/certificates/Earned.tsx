import { Download, Link2, Printer } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import css from '../../course/certify/certificate.css?inline'
import type { Evidence } from '../../course/certify/self-study/evidence.ts'
import { VERIFY_PATH } from '../../course/certify/self-study/certificate-sheet.ts'
import { MAX_CERTIFICATE_BYTES, writeCertificate } from '../../course/certify/self-study/file.ts'
import { writeEvidenceLink } from '../../course/certify/self-study/link.ts'
import { tryCopy } from '../shared/clipboard.ts'
import type { Award } from './stores/awards.ts'
import type { Certificates } from './stores/open.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { Button } from '../design/Button.tsx'
import { saveAs } from '../design/save-as.ts'
import { confirmSecrets } from './confirm-secrets.ts'
import { Lessons } from './Missing.tsx'
import styles from './certificate.module.css'

/** `evidence` is null until the learner has typed a name. */
interface Props {
  award: Award
  certificates: Certificates
  evidence: Evidence | null
}

/** What a learner can do with a certificate that they have earned. */
export function Earned({ award, certificates, evidence }: Props) {
  const [said, say] = useState<{ about: Evidence; text: string; link?: string } | null>(null)
  const { loadLesson } = useAppStores()
  const save = async (about: Evidence) => {
    if (!(await confirmSecrets(about, loadLesson, 'certificate'))) return
    const file = new Blob([writeCertificate(about, css)])
    if (file.size > MAX_CERTIFICATE_BYTES) return say({ about, text: tooLarge(about) })
    saveAs(`certificate-${about.kind}-${about.fingerprint.slice(0, 5)}.html`, file, 'text/html')
    say({ about, text: 'Saved. Keep this file: it is your certificate, even if this browser loses your progress.' })
  }
  const copy = async (about: Evidence) => {
    if (!(await confirmSecrets(about, loadLesson, 'link'))) return
    const link = writeEvidenceLink(about)
    if (link === null) return say({ about, text: 'Your work is too large for a link. Send the saved file instead.' })
    if (await tryCopy(link))
      return say({ about, text: 'Link copied. It contains your name and your work, and opens the verifier.' })
    say({ about, text: 'The link could not be copied. Copy it from here:', link })
  }
  const isDisabled = evidence === null
  const current = said?.about === evidence ? said : null
  return (
    <>
      <p className={styles.actions}>
        <Button variant="primary" icon={<Download />} isDisabled={isDisabled} onPress={() => void save(evidence!)}>
          Save the certificate
        </Button>
        <Button icon={<Printer />} isDisabled={isDisabled} onPress={() => window.print()}>
          Print
        </Button>
        <Button icon={<Link2 />} isDisabled={isDisabled} onPress={() => void copy(evidence!)}>
          Copy a link
        </Button>
      </p>
      <p role="status" className={styles.said}>
        {isDisabled ? 'Type your name first.' : current?.text}
      </p>
      {current?.link && (
        <textarea readOnly rows={3} aria-label="Link" value={current.link} onFocus={({ target }) => target.select()} />
      )}
      <p>
        The file shows the certificate and contains your work. Whoever you send it to can{' '}
        <Link href={evidence ? `${VERIFY_PATH}/${evidence.fingerprint}` : VERIFY_PATH}>verify it on this site</Link>.
      </p>
      {evidence && (
        <p>
          Its fingerprint is <code>{evidence.fingerprint}</code>. The fingerprint links a printout to the file. It
          changes with your name, your work and the site’s version, so save the file whenever you print.
        </p>
      )}
      <Reach />
      <Changed award={award} certificates={certificates} />
    </>
  )
}

function tooLarge({ lessons }: Evidence): string {
  const [largest] = lessons
    .map(({ title, edits }) => ({ title, size: JSON.stringify(edits).length }))
    .sort((a, b) => b.size - a.size)
  return (
    `Not saved: your work is larger than the ${MAX_CERTIFICATE_BYTES / 1e6} MB that the verifier accepts. ` +
    `The largest lesson is “${largest!.title}”. Remove the files that it does not need, and check it again.`
  )
}

/** Warns if other people may be unable to open the address on the certificate. */
function Reach() {
  const { platform } = useAppStores()
  const isLocal = /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)
  if (!isLocal && platform === null) return null
  return (
    <p>
      The address on the certificate {isLocal ? 'works only on this computer' : 'may need a login'}. Others can verify
      the file on any site that has this course.
    </p>
  )
}

function Changed({ award, certificates }: Omit<Props, 'evidence'>) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const [changed, setChanged] = useState<readonly LessonCard[]>([])
  // This is only advice, so the certificate does without it if the lessons cannot be loaded.
  useEffect(
    () => void certificates.changedSince(award, byLesson).then(setChanged, () => {}),
    [award, byLesson, certificates],
  )
  if (changed.length === 0) return null
  return (
    <div className={styles.warning}>
      <p>
        These lessons have changed since you passed them, and the verifier uses their current checks. Verify your
        certificate before you send it. If a lesson shows “Could not be repeated”, pass it again.
      </p>
      <Lessons cards={changed} />
    </div>
  )
}
