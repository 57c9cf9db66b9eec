/** Where the school has what one learner has done in one lesson. */
export const lessonPath = (classId: string, user: string, lesson: string): string =>
  `/api/classes/${classId}/members/${user}/lessons/${lesson}`

export const classAddress = (classId: string, tab: string): string => `/school/teach/${classId}/${tab}`

/** The page that replays a learner's work. */
export const replayAddress = (classId: string, user: string, lesson: string, work: string): string =>
  `/school/teach/${classId}/replay/${user}/${lesson}/${work}`

/** Opens a lesson in the editor, as a class has it now. */
export const correctionAddress = (classId: string, lesson: string): string => `/write/school/${classId}/${lesson}`
