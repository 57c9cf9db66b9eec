const PREFIX = 'playground/'

/** A project's id as a lesson id: the key of its draft and its journal, and its address in the page. */
export const toDraftId = (projectId: string): string => PREFIX + projectId

export const toProjectId = (draftId: string): string => draftId.slice(PREFIX.length)
