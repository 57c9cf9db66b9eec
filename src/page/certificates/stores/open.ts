import type { Evidence } from '../../../course/certify/self-study/evidence.ts'
import type { Glossary, LessonCard } from '../../shared/stores/contract.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import { listAwards, buildEvidence, toWorkEvidence, type Award } from './awards.ts'
import { loadExhibit } from './exhibit.ts'
import { openVerification, type Verification } from './verification.ts'
import { countIncidents } from '../../incidents/stores/log.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'

/** Makes and verifies this course's certificates of self-study. */
export interface Certificates {
  awards: readonly Award[]
  /** The award must be earned. */
  evidenceOf(
    award: Award,
    byLesson: Readonly<Record<string, LessonProgress>>,
    holder: Pick<Evidence, 'name' | 'site'>,
  ): Evidence
  /** The lessons of an award that have changed since the learner passed them, and whose edition is not archived. */
  changedSince(award: Award, byLesson: Readonly<Record<string, LessonProgress>>): Promise<LessonCard[]>
  verify(evidence: Evidence): Promise<Verification>
}

interface Course {
  title?: string
  cards: readonly LessonCard[]
  loadGlossary?(): Promise<Glossary>
}

export interface CertificateApp extends AppStores {
  /** Makes and verifies certificates of self-study. Loaded when first used. */
  certificates(): Promise<Certificates>
}

export async function openCertificates(course: Course, { verifier, ...others }: LabPorts): Promise<Certificates> {
  if (verifier === undefined) throw new Error('This page has no certificates.')
  const ports = { ...others, verifier }
  const cards = ports.school?.course?.ofSite ?? course.cards
  const awards = listAwards(course.title ?? '', cards, (await course.loadGlossary?.()) ?? {})
  return {
    awards,
    evidenceOf: (award, byLesson, holder) =>
      buildEvidence(award, byLesson, { ...holder, incidents: countIncidents(ports.activity) }, ports),
    async changedSince(award, byLesson) {
      const exhibits = await Promise.all(
        award.cards.map((card) => loadExhibit(toWorkEvidence(card, byLesson[card.id]!), ports)),
      )
      return award.cards.filter((_card, i) => exhibits[i]!.match === 'missing')
    },
    verify: (evidence) => openVerification(evidence, awards, ports),
  }
}
