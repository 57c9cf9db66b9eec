import { PLACEHOLDERS } from '../../src/authoring/placeholders.ts'
import { OF_EXAMPLE } from '../../src/authoring/skeleton.ts'

/** Replaces the summary and the objective of a new lesson, as its author has to before publishing. */
export const withOwnWords = (text: string): string =>
  text.replace(PLACEHOLDERS.summary, OF_EXAMPLE.summary).replace(PLACEHOLDERS.objective, OF_EXAMPLE.objective)
