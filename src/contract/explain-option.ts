import type { Files } from './files.ts'
import type { CheckRequest } from './grade.ts'

/** [G39] The part of a request that asks for causes. `starter`: the files that the learner began with. */
export const buildExplainOption = (starter: Readonly<Files>): Pick<CheckRequest, 'explain'> => ({
  explain: {
    starter: Object.fromEntries(
      Object.entries(starter).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
    ),
  },
})
