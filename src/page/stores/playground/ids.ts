const PREFIX = 'playground/'

/** A project's id as a lesson id: the key of its draft and its journal, and its address in the page. */
export const draftIdOf = (projectId: string): string => PREFIX + projectId

export const projectIdOf = (draftId: string): string => draftId.slice(PREFIX.length)
