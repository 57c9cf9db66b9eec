import { parseDocument } from 'yaml'
import { namesOfChecks } from '../contract/check-names.ts'
import type { Verdict } from '../contract/grade.ts'
import type { Lesson } from '../contract/lesson.ts'
import { isNotStarted } from './service-log.ts'
import { filterFailed, getCheckName, isByPromise } from './results.ts'
import { mutantText } from './skeleton.ts'
import type { Variant } from './variants.ts'
import type { LessonFiles } from './lesson-host.ts'

/** A placeholder that `check --fix` replaces with the hint that the checks show. */
export const TO_FILL_IN = 'TODO'

/** Returns the mutant.yaml of a mutant that has not run yet. */
export const draftMutantText = (checks: Lesson['checks']): string =>
  mutantText(namesOfChecks(checks).slice(0, 1), TO_FILL_IN)

/** Gives each folder in mutants/ a mutant.yaml, if it has none. Returns whether there was such a folder. */
export async function addMissingMutantFiles(files: LessonFiles, checks: Lesson['checks']): Promise<boolean> {
  const all = await files.readAll()
  const folders = new Set(Object.keys(all).flatMap((path) => /^mutants\/[^/]+\//.exec(path)?.[0] ?? []))
  const missing = [...folders].map((folder) => `${folder}mutant.yaml`).filter((path) => !Object.hasOwn(all, path))
  for (const path of missing) await files.write(files.pathOf(path), draftMutantText(checks))
  return missing.length > 0
}

/**
 * Writes the checks that the mutant fails into its mutant.yaml, if they are the same on every seed, and adds a hint if
 * there is none yet. Returns the variant as the file now describes it.
 */
export async function fixMutant(files: LessonFiles, variant: Variant, { results }: Verdict): Promise<Variant> {
  const failed = filterFailed(results)
  const named = failed.filter((result) => !isByPromise(result) || variant.fails.includes(getCheckName(result)))
  const counted = named.length > 0 ? named : failed
  const bySeed = [...new Set(results.map(({ seed }) => seed))].map((seed) => [
    ...new Set(counted.filter((result) => result.seed === seed || result.isGenerated).map(getCheckName)),
  ])
  const [names = [], ...others] = bySeed
  if (
    variant.kind !== 'mutant' ||
    names.length === 0 ||
    !others.every((other) => isSameSet(other, names)) ||
    results.some(isNotStarted)
  )
    return variant
  const fails = isSameSet(names, variant.fails) ? variant.fails : names
  const hint =
    variant.hint === TO_FILL_IN
      ? firstSentence(counted.find((result) => result.hint !== '')?.hint ?? '') || TO_FILL_IN
      : variant.hint
  if (fails === variant.fails && hint === variant.hint) return variant
  const document = parseDocument(await files.read(variant.source))
  const list = document.createNode(fails)
  list.flow = true
  document.set('fails', list)
  document.set('hint', hint)
  await files.write(variant.source, document.toString({ flowCollectionPadding: false }))
  return { ...variant, fails, hint }
}

const isSameSet = (one: string[], other: string[]): boolean =>
  one.length === other.length && one.every((name) => other.includes(name))

/** A hint may be long. Its first sentence is enough to identify it. */
const firstSentence = (hint: string): string => /^.*?[.?!](?=\s|$)/s.exec(hint)?.[0] ?? hint
