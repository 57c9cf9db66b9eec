import { hostStep } from '../host/step.ts'
import { lessonPackagesStep } from '../site/lesson-packages-step.ts'
import { packingStep } from '../site/packing-step.ts'
import { pageForAnyCourseStep, pageStep } from '../site/page-steps.ts'
import { isFresh, type Step } from '../steps.ts'
import type { Plan } from './schedule.ts'
import { PLAN as SETUP } from './setup-plan.ts'

/** What is good for hosts is good for this machine, so a local build keeps it. */
function local(stepFor: (target: 'local' | 'host') => Step): () => Step {
  return () => {
    const forHosts = stepFor('host')
    return isFresh(forHosts) ? forHosts : stepFor('local')
  }
}

const PAGE = { needs: ['pagePackages', 'redoc'], runs: 'alone' } as const
const PACKED = ['image', 'editor', 'host']

export const PLAN: Plan = {
  // The page waits for the lessons' packages, so they go first.
  lessonPackages: { step: lessonPackagesStep },
  ...SETUP,
  host: { step: hostStep, needs: ['toolPackages'] },

  page: { step: local(pageStep), ...PAGE },
  site: { step: local(packingStep), needs: ['page', ...PACKED] },
  pageForHosts: { step: () => pageStep('host'), ...PAGE },
  siteForHosts: { step: () => packingStep('host'), needs: ['pageForHosts', ...PACKED] },
  pageForAnyCourse: { step: pageForAnyCourseStep, needs: [...PAGE.needs, ...PACKED], runs: 'alone' },
}
