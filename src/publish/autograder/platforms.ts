export const PLATFORMS = ['gradescope', 'github', 'classroom50'] as const
export type Platform = (typeof PLATFORMS)[number]

interface Traits {
  name: string
  /** The longest that one submission may take. */
  minutes: number
  /** Why learners can read the autograder's files; null if they cannot. */
  exposure: string | null
}

/**
 * The time limits are Gradescope's largest setting (its troubleshooting page), the one in files/workflow.yml, and that
 * of the grading job in Classroom 50's autograde-runner.yaml.
 */
export const TRAITS: Record<Platform, Traits> = {
  gradescope: { name: 'Gradescope', minutes: 40, exposure: null },
  github: { name: 'GitHub Actions', minutes: 40, exposure: 'the workflow and its files are in their own repositories' },
  classroom50: { name: 'Classroom 50', minutes: 15, exposure: 'Classroom 50 publishes autograders on GitHub Pages' },
}
