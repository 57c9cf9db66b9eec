import { FileCheck2 } from 'lucide-react'
import { useEffect, useRef, useState, type DragEvent } from 'react'
import { Link } from 'wouter'
import { parseNumber } from '../../course/certify/certificate-number.ts'
import { EvidenceError, type Evidence } from '../../course/certify/self-study/evidence.ts'
import { VERIFY_PATH } from '../../course/certify/self-study/certificate-sheet.ts'
import { MAX_CERTIFICATE_BYTES, readCertificate } from '../../course/certify/self-study/file.ts'
import { hasEvidence, readEvidenceLink } from '../../course/certify/self-study/link.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Certificates } from './stores/open.ts'
import type { Verification } from './stores/verification.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { Button } from '../design/Button.tsx'
import { useTitle } from '../shared/use-title.ts'
import { Examination } from './Examination.tsx'
import { useCertificates } from './use-certificates.ts'
import { Verdict } from './Verdict.tsx'
import { WhatItProves } from './WhatItProves.tsx'
import page from './certificate.module.css'
import styles from './verify.module.css'

/** [A15] `given`: the rest of the address, which is a certificate's evidence, its fingerprint, or nothing. */
export default function VerifyPage({ given = '' }: { given: string | undefined }) {
  useTitle('Verify a certificate')
  const { school } = useAppStores()
  const [file, setFile] = useState<File | null>(null)
  const opened = useOpened(useCertificates(), given, file)
  const input = useRef<HTMLInputElement>(null)
  const drop = (event: DragEvent) => {
    event.preventDefault()
    setFile(event.dataTransfer.files[0] ?? file)
  }
  const fingerprint = fingerprintIn(given)
  return (
    <div className={styles.page} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <CourseHeader />
      <main className={`page-column ${page.main}`}>
        <div className={page.head}>
          <h1>Verify a certificate</h1>
          {opened !== null && <Button onPress={() => input.current!.click()}>Choose another file…</Button>}
        </div>
        {school && (
          <p>
            For a signed certificate or a badge from this school, use{' '}
            <a href="/certificates/verify.html">the school’s verifier</a>.
          </p>
        )}
        <input
          ref={input}
          type="file"
          hidden
          aria-label="Certificate file"
          onChange={({ target }) => {
            setFile(target.files?.[0] ?? file)
            target.value = ''
          }}
        />
        {opened === null && (
          <div className={styles.drop}>
            <FileCheck2 aria-hidden="true" />
            <p>
              A certificate of self-study is an .html file that contains its holder’s work. Drop it here to read that
              work and grade it again in your own browser. Nothing is uploaded.
            </p>
            {fingerprint !== null && (
              <p>
                Ask the holder for the file with the fingerprint <code>{fingerprint}</code>.
              </p>
            )}
            {fingerprint === null && given !== '' && <p>This page’s address is incomplete, but the file is enough.</p>}
            <Button variant="primary" onPress={() => input.current!.click()}>
              Choose the file…
            </Button>
          </div>
        )}
        {opened === 'opening' && <p role="status">Opening the certificate…</p>}
        {opened instanceof EvidenceError && (
          <div role="alert">
            <Verdict outcome={opened.outcome}>
              <p>{opened.message}</p>
              {fingerprint !== null && <Link href={VERIFY_PATH}>Verify another certificate</Link>}
            </Verdict>
          </div>
        )}
        {isVerification(opened) ? <Examination verification={opened} /> : <WhatItProves />}
      </main>
    </div>
  )
}

const fingerprintIn = (given: string): string | null => (hasEvidence(given) ? null : parseNumber(given.slice(0, 100)))

type Opened = Verification | EvidenceError | 'opening' | null

const isVerification = (opened: Opened): opened is Verification => opened instanceof Object && 'getState' in opened

/** Opens the file, or else the evidence in the address. Its grading ends when it is replaced or the page is left. */
function useOpened(certificates: Certificates | null, given: string, file: File | null): Opened {
  const [found, setFound] = useState<{ file: File | null; opened: Verification | EvidenceError } | null>(null)
  const hasInput = file !== null || hasEvidence(given)
  useEffect(() => {
    if (certificates === null || !hasInput) return
    let isCurrent = true
    const opening = evidenceIn(given, file).then(certificates.verify).catch(asEvidenceError)
    void opening.then((opened) => isCurrent && setFound({ file, opened }))
    return () => {
      isCurrent = false
      void opening.then((opened) => opened instanceof EvidenceError || opened.getState().stop())
    }
  }, [certificates, given, file, hasInput])
  if (!hasInput) return null
  return found?.file === file ? found.opened : 'opening'
}

async function evidenceIn(given: string, file: File | null): Promise<Evidence> {
  if (file === null) return readEvidenceLink(given)
  const evidence = readCertificate(new Uint8Array(await file.slice(0, MAX_CERTIFICATE_BYTES + 1).arrayBuffer()))
  const expected = fingerprintIn(given)
  if (expected === null || expected === evidence.fingerprint) return evidence
  throw new EvidenceError(
    'refused',
    `This file has the fingerprint ${evidence.fingerprint}, but the certificate that led you here has ${expected}. ` +
      'Ask its holder for the matching file.',
  )
}

const asEvidenceError = (error: unknown): EvidenceError =>
  error instanceof EvidenceError
    ? error
    : new EvidenceError(
        'unrepeated',
        `The file or its lessons could not be loaded: ${getErrorMessage(error)}. Try again.`,
      )
