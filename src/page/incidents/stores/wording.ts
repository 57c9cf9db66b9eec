import { INCIDENT_POINTS } from '../../../contract/incident.ts'
import { plural } from '../../../lib/plural.ts'
import { countHurt, type Deployment, type Outcome, type PostMortem } from './schemas.ts'

export const MAX_POINTS = Object.values(INCIDENT_POINTS).reduce((sum, points) => sum + points)

/** The questions that a learner answers in a post-mortem, as its headings. */
export const QUESTIONS: Record<keyof PostMortem['words'], string> = {
  summary: 'How I found it',
  prevention: 'What will prevent a repeat',
}

export function outcomeText(outcome: Outcome): string {
  const { problem, isHealthy, customers } = outcome
  if (problem !== '') return 'The shift could not be completed'
  if (isHealthy) return `All ${plural(customers.length, 'customer')} served`
  const hurt = countHurt(outcome)
  return hurt === 0 ? 'A promise is still broken' : `${hurt} of ${plural(customers.length, 'customer')} hurt`
}

/** Repairs are numbered, because a learner may need several. */
const nameDeployment = (all: readonly Pick<Deployment, 'isRollback'>[], index: number): string =>
  all[index]!.isRollback ? 'Rollback' : `Repair ${all.slice(0, index + 1).filter((one) => !one.isRollback).length}`

/** The release, and each deployment after it. */
export const listVersions = ({ release, deployments }: Pick<PostMortem, 'release' | 'deployments'>) => [
  { name: 'Release', outcome: release },
  ...deployments.map(({ outcome }, i) => ({ name: nameDeployment(deployments, i), outcome })),
]

/** [IP5] What the learner did, in minutes of real time since they were alerted. */
export function listResponse({ began, ended, deployments }: PostMortem): { when: string; text: string }[] {
  const after = (at: number): string => `${Math.max(0, Math.round((at - began) / 60_000))} min`
  return [
    { when: after(began), text: 'The investigation began.' },
    ...deployments.map(({ at, outcome }, i) => ({
      when: after(at),
      text: `${nameDeployment(deployments, i)} was deployed. ${outcomeText(outcome)}.`,
    })),
    { when: after(ended), text: 'The incident was closed.' },
  ]
}

export function impactText({ release, trigger }: PostMortem): string {
  const hurt = countHurt(release)
  return `${hurt} of ${plural(release.customers.length, 'customer')} ${hurt === 1 ? 'was' : 'were'} hurt when ${trigger}.`
}

export const originText = ({ isModel }: PostMortem): string =>
  `This was an exercise. Faultline hid the mistake in a copy of ${isModel ? 'the project’s model solution' : 'the learner’s own project'}, and simulated its customers. Nobody supervised the response.`
