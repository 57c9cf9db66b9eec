import { plural } from '../../../lib/plural.ts'
import { describeDefences, describeSolutions } from '../account.ts'
import { renderEmblemSvg } from '../emblem.ts'
import type { Colours } from '../html-page.ts'
import type { Sheet } from '../sheet.ts'
import { longDate, withoutBidi } from '../wording.ts'
import { hasAccount, type Covers, type Evidence, type Work } from './evidence.ts'

/** The colours of an issuer who has chosen none. */
export const COLOURS: Colours = { main: '#24427a', deep: '#13274c', light: '#a5c5fd' }

/** What a certificate shows of its evidence. A preview has no fingerprint. */
export type CertificateFields = Pick<
  Evidence,
  'version' | 'name' | 'date' | 'kind' | 'title' | 'skills' | 'covers' | 'incidents' | 'site'
> & {
  lessons: Pick<Work, 'title' | 'points' | 'pointsMax' | 'aid' | 'defence'>[]
  fingerprint: string | null
}

export const VERIFY_PATH = '/verify'
/** The address in the QR code. The verifier asks for the file, and compares its fingerprint with this one. */
export const verifierAddress = (site: string, fingerprint: string): string => `${site}#${VERIFY_PATH}/${fingerprint}`

export function pointsText(lessons: CertificateFields['lessons']): string {
  const sum = (key: 'points' | 'pointsMax'): number => +lessons.reduce((all, one) => all + one[key], 0).toFixed(2)
  return `${sum('points')} of ${plural(sum('pointsMax'), 'point')}`
}

const UNSIGNED =
  'Nobody supervised the work, checked the holder’s identity or signed this certificate. Anyone who has its file or ' +
  'link can read the work and grade it again. That shows that the work passes, not who wrote it, when, or with what help.'

const WORDS = {
  course: {
    verb: 'has completed the course',
    conditions: `Every lesson was passed in the holder’s own browser, with any number of attempts. ${UNSIGNED}`,
  },
  exam: {
    verb: 'has passed',
    conditions: `The exam was taken and timed in the holder’s own browser, with any number of attempts. ${UNSIGNED}`,
  },
}

export const estimateText = ({ minutes }: Covers): string =>
  `an estimated ${minutes < 60 ? plural(minutes, 'minute') : plural(Math.round(minutes / 60), 'hour')}`

/** [A19] */
function wordsFor({ path, testedOut }: Covers): Pick<Sheet, 'verb' | 'conditions'> {
  const skipped =
    testedOut.length === 0
      ? ''
      : `The holder tested out of ${testedOut.map((part) => `“${part}”`).join(', ')}, by passing ` +
        `${testedOut.length === 1 ? 'that part’s' : 'each part’s'} test in place of its other core lessons. `
  const lessons = `Every ${skipped && 'other '}lesson${path === 'core' ? ' of the core path' : ''}`
  return {
    verb: path === 'core' ? 'has completed the core path of' : WORDS.course.verb,
    conditions: `${skipped}${lessons} was passed in the holder’s own browser, with any number of attempts. ${UNSIGNED}`,
  }
}

/** [A23] */
function accountOf(lessons: CertificateFields['lessons']): NonNullable<Sheet['notes']> {
  return [
    { heading: 'Solutions', text: describeSolutions(lessons) },
    { heading: 'Defences', text: describeDefences(lessons) || 'None.' },
  ]
}

/** [IP8] */
export const incidentsText = ({ closed, resolved }: NonNullable<Evidence['incidents']>): string =>
  `Resolved ${resolved} of ${plural(closed, 'simulated incident')}, by stopping the harm and finding its cause.`

const unconfirmed = (what: string): string =>
  `${what} are as the holder’s browser recorded them, which grading cannot confirm.`

/**
 * [A13] A verifier compares the text of a saved certificate with the text of this sheet. So the wording is part of the
 * format: changing it needs a new version of the evidence.
 */
export function buildSelfStudySheet({
  version,
  name,
  date,
  kind,
  title,
  skills,
  covers,
  incidents,
  site,
  lessons,
  fingerprint,
}: CertificateFields): Sheet {
  const words = covers ? wordsFor(covers) : WORDS[kind]
  return {
    issuer: { name: 'Faultline', mark: 'Self-study, not supervised' },
    heading: 'Certificate of self-study',
    holder: name,
    title,
    ...words,
    ...(hasAccount({ kind, version }) && {
      notes: [...accountOf(lessons), ...(incidents ? [{ heading: 'Incidents', text: incidentsText(incidents) }] : [])],
      conditions: `${words.conditions} ${unconfirmed(incidents ? 'Solutions, defences and incidents' : 'Solutions and defences')}`,
    }),
    facts: [
      ...(kind === 'course' ? [plural(lessons.length, 'lesson')] : []),
      pointsText(lessons),
      ...(covers ? [estimateText(covers)] : []),
    ],
    list: {
      heading: 'Skills',
      items: skills.map((skill) => ({
        name: skill,
        ...(covers?.testedOut.includes(skill) && { value: 'tested out' }),
      })),
    },
    lines: [
      { value: 'Automated checks', label: 'Graded by' },
      { value: longDate(date), label: 'Date of completion' },
    ],
    emblem: renderEmblemSvg({ title: withoutBidi(title), year: date.slice(0, 4) }, COLOURS),
    colours: COLOURS,
    verify:
      fingerprint === null
        ? null
        : {
            address: verifierAddress(site, fingerprint),
            label: 'Fingerprint of the evidence',
            number: fingerprint,
            place: `${site}#${VERIFY_PATH}`,
          },
  }
}
