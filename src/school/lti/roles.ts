import type { Role } from '../../contract/school.ts'

const VOCABULARY = 'http://purl.imsglobal.org/vocab/lis/v2/'
const OF_INSTITUTION = [`${VOCABULARY}institution/person#Administrator`, `${VOCABULARY}system/person#Administrator`]
const ASSISTANT = /^(membership\/[Ii]nstructor#|membership#)?TeachingAssistant$/

/** Moodle's roster has the short names of roles. */
const hasRole = (roles: readonly string[], name: string): boolean =>
  roles.includes(name) || roles.includes(`${VOCABULARY}membership#${name}`)

/**
 * [SC48] The role in the class, which only roles in the course decide. Canvas calls an assistant an instructor too.
 * Open edX calls a learner who helps in the forum an assistant too, and they must not see the grades.
 */
export function toClassRole(roles: readonly string[]): Role | undefined {
  const assists = roles.some((role) => ASSISTANT.test(role.replace(VOCABULARY, '')))
  if (hasRole(roles, 'Administrator')) return 'instructor'
  if (hasRole(roles, 'Instructor')) return assists ? 'assistant' : 'instructor'
  if (hasRole(roles, 'Learner')) return 'learner'
  return assists ? 'assistant' : undefined
}

/** [SC48] Besides its staff, designers and the institution's administrators build a course. */
export const canBuildCourse = (roles: readonly string[]): boolean =>
  (toClassRole(roles) ?? 'learner') !== 'learner' ||
  hasRole(roles, 'ContentDeveloper') ||
  OF_INSTITUTION.some((role) => roles.includes(role))
