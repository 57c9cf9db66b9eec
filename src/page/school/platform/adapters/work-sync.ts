import * as z from 'zod/mini'
import { applyEdits, computeFileEdits, type FileEdits, type Files } from '../../../../contract/files.ts'
import type { Lesson } from '../../../../contract/lesson.ts'
import { detectVariant } from '../../../../contract/lesson-variants.ts'
import { keepDesign } from '../../../../contract/milestones.ts'
import { loadDraft } from '../../../lab/stores/saving/autosave.ts'
import { replaceDraft } from '../../../lab/stores/saving/replace-draft.ts'
import type { Draft } from '../../../shared/stores/storage/types.ts'
import type { SettingsStorage, BasePorts } from '../../../shared/stores/ports.ts'
import { mergeWork, mergeWorkSince } from './merge-work.ts'
import { BROWSER_NAME_LENGTH, type StoredWork } from './resume-data.ts'
import { PlatformError } from './session.ts'
import { shortHash } from './short-hash.ts'
import { bumpVersion, dominates, mergeVectors, type VersionVector } from './version-vector.ts'
import { readDiff, writeDiff, type ReadWork } from './work-diff.ts'

export interface WorkPorts extends Pick<BasePorts, 'drafts' | 'journal' | 'tabs' | 'newId' | 'now'> {
  /** Returns a lesson's variants, or the lesson alone if it has none. */
  variantsOf(lessonId: string): Promise<readonly Lesson[]>
  /** Returns the lesson in each of its archived editions, latest first. */
  earlierEditions?(lesson: Lesson): Promise<Lesson[]>
  /** Where this browser remembers the versions of its drafts. */
  versions: SettingsStorage
  /** What messages call the other side, if it is not a platform. */
  keeper?: string
  /** How many browsers a version names, where there is more room than on a platform. */
  mostBrowsers?: number
}

const versionsSchema = z.object({
  browser: z.string(),
  lessons: z.record(z.string(), z.object({ digest: z.string(), version: z.record(z.string(), z.number()) })),
})

/** A draft with its history. `version` is empty if the learner has never changed the lesson's files here. */
interface LocalWork {
  draft: Draft | null
  edits: FileEdits
  version: VersionVector
}

const isEmpty = (record: object): boolean => Object.keys(record).length === 0
const digestOf = (edits: FileEdits): string =>
  shortHash(JSON.stringify(Object.entries(edits).sort(([a], [b]) => (a < b ? -1 : 1))))
const variantIn = (variants: readonly Lesson[], { draft, edits }: LocalWork): number =>
  detectVariant(variants, draft?.start ?? applyEdits({}, edits))

/** Exchanges a lesson's files between this browser's drafts and a platform. */
export class WorkSync {
  readonly #ports: WorkPorts
  /** Stands in for the browser's storage if that is blocked. */
  #versions: z.infer<typeof versionsSchema>

  constructor(ports: WorkPorts) {
    this.#ports = ports
    this.#versions = { browser: shortHash(ports.newId()).slice(-BROWSER_NAME_LENGTH), lessons: {} }
  }

  /** Returns what the platform should store in place of `stored`: undefined for nothing, null if it is too large. */
  async toStore(lessonId: string, stored: StoredWork | undefined): Promise<StoredWork | null | undefined> {
    const local = await this.#local(lessonId)
    if (dominates(stored?.version ?? {}, local.version)) return stored
    const variants = await this.#variantsOf(lessonId)
    const variant = variantIn(variants, local)
    const lesson = variants[variant]!
    const edits = keepDesign(lesson, local.draft)?.edits ?? local.edits
    const diff = writeDiff(
      { variant, edits, starter: lesson.milestone && digestOf(lesson.start) },
      variants.map(({ start }) => start),
    )
    return diff === null ? null : { version: local.version, diff }
  }

  /**
   * Brings the platform's files into this browser's draft. Returns what the learner has to know about it, if anything.
   * `earlier`: a version that both may have started from.
   */
  async restore(lessonId: string, stored: StoredWork, earlier?: StoredWork): Promise<string[]> {
    if (dominates((await this.#local(lessonId)).version, stored.version)) return []
    const variants = await this.#variantsOf(lessonId)
    const theirs = await this.#workIn(stored.diff, variants)
    if (theirs === null)
      return [
        `The ${this.#keeper}’s copy of your files cannot be read. The browser in which you wrote them still has them.`,
      ]
    const common = earlier && dominates(stored.version, earlier.version) && (await this.#workIn(earlier.diff, variants))

    // Read again: the learner may have typed while the lesson was loading.
    const local = await this.#local(lessonId)
    const isNewer = isEmpty(local.edits) || dominates(stored.version, local.version)
    const variant = isNewer ? theirs.variant : variantIn(variants, local)
    const { start, open } = variants[variant]!
    const isCommon =
      common &&
      common.rejected.length === 0 &&
      [common, theirs].every((one) => one.variant === variant) &&
      dominates(local.version, earlier.version)
    const merged = isNewer
      ? { edits: theirs.edits, copies: [] }
      : isCommon
        ? mergeWorkSince(start, common.edits, local.edits, theirs.edits)
        : mergeWork(variant === theirs.variant ? start : null, local.edits, theirs.edits)
    const edits = computeFileEdits(start, applyEdits(start, merged.edits))
    const tabs = [...new Set([...(local.draft?.open ?? open), ...merged.copies, ...theirs.rejected])]
    const known = isNewer ? (theirs.start ?? start) : (local.draft?.start ?? start)
    const draft = {
      lessonId,
      version: 0,
      edits,
      open: tabs,
      active: local.draft?.active ?? tabs[0] ?? '',
      start: known,
    }
    const problem = await replaceDraft(draft, this.#ports)
    if (problem !== '') throw new PlatformError(problem, { canRetry: true })

    const version = mergeVectors(local.version, stored.version)
    const isMerged = digestOf(merged.edits) !== digestOf(theirs.edits)
    this.#remember(lessonId, edits, isMerged ? this.#edited(version) : version)
    return notesOn(isMerged && digestOf(edits) !== digestOf(local.edits), merged.copies, theirs.rejected)
  }

  /** Whether the learner has ever changed the lesson's files in this browser, or got them from the platform. */
  async hasWork(lessonId: string): Promise<boolean> {
    return !isEmpty((await this.#local(lessonId)).version)
  }

  get #keeper(): string {
    return this.#ports.keeper ?? 'platform'
  }

  async #local(lessonId: string): Promise<LocalWork> {
    const { draft, problem } = await loadDraft(lessonId, this.#ports)
    if (problem !== '')
      throw new PlatformError(`${problem} Without that storage, your files cannot be sent to the ${this.#keeper}.`, {
        canRetry: true,
      })
    const known = this.#read().lessons[lessonId]
    if (draft === null || (known === undefined && isEmpty(draft.edits))) return { draft, edits: {}, version: {} }
    if (known?.digest === digestOf(draft.edits)) return { draft, edits: draft.edits, version: known.version }
    const version = this.#edited(known?.version ?? {})
    this.#remember(lessonId, draft.edits, version)
    return { draft, edits: draft.edits, version }
  }

  /**
   * [D14] A diff that no longer fits the starter may fit an earlier one, which is then `start`. [D17] A milestone's
   * diff may fit both, but its design rests on the starter that it names, or else on the latest earlier one.
   */
  async #workIn(diff: string, variants: readonly Lesson[]): Promise<(ReadWork & { start?: Files }) | null> {
    const work = readDiff(
      diff,
      variants.map(({ start }) => start),
    )
    if (work === null) return null
    const lesson = variants[work.variant]!
    const isItsStarter = ({ start }: Lesson): boolean => digestOf(start) === work.starter
    if (work.rejected.length === 0 && (!lesson.milestone || isItsStarter(lesson))) return work
    const editions = (await this.#ports.earlierEditions?.(lesson)) ?? []
    for (const { start } of work.starter === undefined ? editions : editions.filter(isItsStarter)) {
      const earlier = readDiff(
        diff,
        variants.map(() => start),
      )!
      if (earlier.rejected.length === 0) return { ...earlier, start }
    }
    return work
  }

  #variantsOf(lessonId: string): Promise<readonly Lesson[]> {
    return this.#ports.variantsOf(lessonId).catch(() => {
      throw new PlatformError('A lesson could not be loaded. Check your connection.', { canRetry: true })
    })
  }

  #edited(version: VersionVector): VersionVector {
    return bumpVersion(version, this.#read().browser, this.#ports.now(), this.#ports.mostBrowsers)
  }

  /** Reads the storage each time, because other tabs write to it too. */
  #read(): z.infer<typeof versionsSchema> {
    return versionsSchema.safeParse(this.#ports.versions.read()).data ?? this.#versions
  }

  #remember(lessonId: string, edits: FileEdits, version: VersionVector): void {
    const { browser, lessons } = this.#read()
    this.#versions = { browser, lessons: { ...lessons, [lessonId]: { digest: digestOf(edits), version } } }
    this.#ports.versions.write(this.#versions)
  }
}

function notesOn(isMerged: boolean, copies: readonly string[], rejected: readonly string[]): string[] {
  const list = (paths: readonly string[]): string => paths.map((path) => `\`${path}\``).join(', ')
  return [
    isMerged && 'You also edited this lesson in another browser, so the two versions were merged.',
    copies.length > 0 && `Where they conflict, the other browser’s version is in ${list(copies)}.`,
    rejected.length > 0 &&
      `The lesson has changed since you worked on it. Edits that no longer apply are in ${list(rejected)}.`,
  ].filter((note) => note !== false)
}
