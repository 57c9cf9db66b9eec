/** One thing about a project that will not run in a lab, or that will differ from Docker. */
export interface Finding {
  kind: 'blocker' | 'difference'
  /** A file of the project, with its line if that is known. */
  file?: string
  line?: number
  message: string
  /** '' if the message already says what to do, or if nothing can be done. */
  wayOut: string
}

/** Where a project runs outside a lab. */
export type Platform = 'Docker' | 'Kubernetes'

export const findingTitle = (kind: Finding['kind'], platform: Platform): string =>
  kind === 'blocker' ? 'Will not run' : `Will differ from ${platform}`

/** The way out of any difference. */
export const formatDifferenceAdvice = (platform: Platform): string =>
  `If you rely on one of these, test that part with ${platform}.`

/** Returns `file:line`, `file` or ''. */
export const formatFindingLocation = ({ file = '', line }: Finding): string =>
  line === undefined ? file : `${file}:${line}`
