/** Ids reserved for pages that are not lessons. */

/** A shared run of somebody's folder. The link does not reveal the folder's name. */
export const FOLDER_LINK_ID = 'folder'

/** The lab that a host runs. */
export const HOSTED_LESSON_ID = 'host'

/** Whether this is the id of somebody else's lesson from a link or a file, which ends in the digest of its starter. */
export const isSharedLessonId = (id: string): boolean => /^shared\/.*~/.test(id)
