import path from 'node:path'
import { readBundles } from './bundles.ts'
import type { Catalogue } from './catalogue.ts'
import { formatOwnerLabel, stripFileExtension } from './owner-from-file-name.ts'
import { filesToEdit } from './recognise-lesson.ts'
import { sortBundle, type SubmittedProject, type RejectedSubmission } from './sorting.ts'
import { NOT_IN_PROJECT, formatTruncatedList, type UnusedInput } from './unused-inputs.ts'
import { findUploads, type Search, type Upload } from './uploads.ts'

/** Everything that one owner has in one download. */
export interface Submission {
  /** Never empty. All have the same owner and download. */
  uploads: Upload[]
  found: SubmittedProject[]
  /** Never empty if `found` is. */
  rejected: RejectedSubmission[]
}

/** [GR1] Reads a class. Every file of it ends up in an attempt, in a rejected submission, or among the unused. */
export async function readSubmissions(
  place: string,
  catalogue: Catalogue,
  search: Omit<Search, 'lessons'>,
): Promise<{ submissions: Submission[]; unused: UnusedInput[]; notes: string[] }> {
  const { uploads, unused } = await findUploads(place, { ...search, lessons: catalogue.names })
  const submissions: Submission[] = []
  const notes: string[] = []
  for (const [download, all] of Map.groupBy(uploads, (upload) => upload.download)) {
    // The folder of a class may hold any assignments. What a platform has packed is one.
    const isPacked = download.name !== '' || download.archivedAt !== undefined
    const [named, ...others] = isPacked
      ? catalogue.names.within(download.name || stripFileExtension(path.basename(download.place)))
      : []
    const assignment = others.length === 0 ? named : undefined
    if (assignment !== undefined && !catalogue.graded.has(assignment)) {
      unused.push({ place: download.place, why: `it is for ${assignment}, which is not being graded` })
      continue
    }
    const readAll = async (lesson: string | undefined): Promise<Read[]> => {
      const read = []
      for (const own of Map.groupBy(all, ({ owner }) => `${owner.platform} ${formatOwnerLabel(owner)}`).values()) {
        read.push(await submissionOf(own, catalogue, lesson))
      }
      return read
    }
    const first = await readAll(assignment)
    const isUnnamed =
      isPacked && catalogue.expected(assignment) === undefined && all.every(({ owner }) => owner.platform !== '')
    const usual = isUnnamed ? usualLesson(first) : undefined
    if (usual !== undefined)
      notes.push(`${download.place} was graded as the assignment ${usual}, like most of the work in it.`)
    for (const { spare, ...submission } of usual === undefined ? first : await readAll(usual)) {
      submissions.push(submission)
      unused.push(...spare)
    }
  }
  return { submissions, unused, notes }
}

type Read = Submission & { spare: UnusedInput[] }

/** The lesson of most submissions, unless some are for several lessons, as the records of a part are. */
function usualLesson(submissions: readonly Submission[]): string | undefined {
  const lessons = submissions.map(({ found }) => [...new Set(found.map(({ lesson }) => lesson))])
  if (lessons.some(({ length }) => length > 1)) return undefined
  const known = lessons.flat()
  return [...Map.groupBy(known, (lesson) => lesson)].find(
    ([, same]) => same.length > Math.max(1, known.length / 2),
  )?.[0]
}

/** Whether each of these attempts at a lesson lacks a file that the lesson asks for and another of them has. */
function areFragments(attempts: readonly SubmittedProject[], { graded }: Catalogue): boolean {
  const asked = filesToEdit(graded.get(attempts[0]!.lesson)!).filter((file) =>
    attempts.some(({ sources }) => sources.has(file)),
  )
  return attempts.every(({ sources }) => asked.some((file) => !sources.has(file)))
}

async function submissionOf(uploads: Upload[], catalogue: Catalogue, assignment: string | undefined): Promise<Read> {
  const found: SubmittedProject[] = []
  const rejected: RejectedSubmission[] = []
  const spare: UnusedInput[] = []
  let named: string | undefined
  for await (const bundle of readBundles(uploads)) {
    const sorted = await sortBundle(bundle, catalogue, assignment)
    named ??= assignment ?? catalogue.namedBy(bundle)
    found.push(...sorted.found)
    rejected.push(...sorted.rejected)
    spare.push(...sorted.unused)
  }
  // Graded one by one, each would be completed from the starter and get too few points.
  const split = [...Map.groupBy(found, ({ lesson }) => lesson).values()].filter((attempts) =>
    areFragments(attempts, catalogue),
  )
  for (const [first, ...others] of split) {
    const problem = `the lesson's other files are in ${formatTruncatedList(others.map(({ place }) => path.basename(place)))}. They have to be in one archive or folder`
    rejected.push({ place: first!.place, lesson: first!.lesson, problem })
  }
  if (found.length + rejected.length > 0)
    return { uploads, found: found.filter((one) => !split.flat().includes(one)), rejected, spare }
  const lesson = named !== undefined && catalogue.graded.has(named) ? named : (catalogue.expected(assignment) ?? '')
  const { place } = uploads[0]!
  const nameOf = (file: string): string =>
    uploads.find((upload) => upload.place === file)?.original || path.basename(file)
  const seen =
    spare.length === 0
      ? 'no files'
      : `only ${formatTruncatedList(spare.map((one) => nameOf(one.place) + (one.why === NOT_IN_PROJECT ? '' : ` (${one.why})`)))}`
  return {
    uploads,
    found,
    rejected: [{ place, lesson, problem: `expected ${catalogue.expectedFiles(lesson)}, but found ${seen}` }],
    spare,
  }
}
