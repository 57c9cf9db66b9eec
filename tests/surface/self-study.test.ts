import { it } from 'vitest'
import { withFingerprint, type Covers, type Work } from '../../src/course/certify/self-study/evidence.ts'
import { writeCertificate } from '../../src/course/certify/self-study/file.ts'
import { writeEvidenceLink } from '../../src/course/certify/self-study/link.ts'
import { SAMPLE } from '../course/certify/sample.ts'
import { pin, section } from './pin.ts'

const textOf = (html: string): string[] =>
  /<main>.*<\/main>/s
    .exec(html)![0]
    .replaceAll('<wbr>', '')
    .split(/<[^>]*>|\n/)
    .filter((text) => text.trim() !== '')

const CORE: Covers = { path: 'core', minutes: 1700, testedOut: [SAMPLE.skills[0]!] }
const WHOLE: Covers = { path: 'whole', minutes: 50, testedOut: [] }
const ACCOUNTS: Partial<Work>[] = [
  { aid: 'solution', defence: { score: 1, challenges: 5, attempts: 1 } },
  { title: 'Goodbye', aid: 'none', defence: { score: 4, challenges: 5, attempts: 2 } },
  {},
]

function withAccount(accounts: Partial<Work>[]): string {
  const lessons = accounts.map((account) => ({ ...SAMPLE.lessons[0]!, ...account }))
  return writeCertificate(withFingerprint({ ...SAMPLE, version: 3, lessons }), '')
}

/** The verifier refuses a saved certificate whose text or fingerprint differs from what it would write itself. */
it('a certificate of self-study keeps its wording, its fingerprint and its addresses', async () => {
  const file = writeCertificate(SAMPLE, '')
  await pin('self-study-written', [
    ...section('For a course', textOf(file)),
    ...section('For an exam', textOf(writeCertificate({ ...SAMPLE, kind: 'exam' }, ''))),
    ...section(
      'For a core path, with a part tested out of',
      textOf(writeCertificate(withFingerprint({ ...SAMPLE, version: 2, covers: CORE }), '')),
    ),
    ...section(
      'For a whole course that has a core path',
      textOf(writeCertificate(withFingerprint({ ...SAMPLE, version: 2, covers: WHOLE }), '')),
    ),
    ...section('With solutions and defences', textOf(withAccount(ACCOUNTS))),
    ...section('With every solution', textOf(withAccount([ACCOUNTS[0]!, ACCOUNTS[0]!]))),
    ...section('With nothing recorded', textOf(withAccount([{}]))),
    ...section(
      'With incidents',
      textOf(writeCertificate(withFingerprint({ ...SAMPLE, version: 5, incidents: { closed: 3, resolved: 2 } }), '')),
    ),
    ...section('The element with the evidence', [/<script type="application[^>]*>/.exec(file)![0]]),
    ...section('The address in the QR code', [/class="verify" href="([^"]*)/.exec(file)![1]!]),
    ...section('A link, before its deflated evidence', [writeEvidenceLink(SAMPLE)!.replace(/[\w-]+$/, '')]),
  ])
})
