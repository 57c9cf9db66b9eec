import { sha256 } from '@noble/hashes/sha2.js'
import { computeFileEdits, type Files } from '../../../contract/files.ts'
import type { SaveResponse } from '../../../contract/school-learner.ts'
import { LESSON_DRAFT_LIMITS } from '../../../contract/school-lesson-drafts.ts'
import type { LessonDraft, ListedDraft, StoredDraft } from '../../../contract/school-lesson-drafts.ts'
import { toHex } from '../../../lib/bytes.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { toDraftId } from '../../playground/stores/ids.ts'
import type { Projects } from '../../playground/stores/types.ts'
import type { SettingsStorage } from '../../shared/stores/ports.ts'
import { SchoolError, type SchoolClient } from '../../shared/stores/school/client.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'

const PATH = '/api/account/lesson-drafts'

/**
 * A draft as this browser and the school last agreed on it. `isDeleted`: its author has deleted it here since. A draft
 * that is merely missing was evicted by the browser, and comes back.
 */
interface Agreed {
  revision: number
  digest: string
  isDeleted?: true
}

export interface DraftPorts extends Pick<PlaygroundPorts, 'projects' | 'tabs' | 'now' | 'newId'> {
  school: Pick<SchoolClient, 'request'>
  agreed: SettingsStorage
}

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value))

const digestOf = (files: Files): string =>
  toHex(sha256(encode(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1)))))

/** [SC132] Brings an author's drafts in step with the school's, one at a time. Of two that conflict, it keeps both. */
export class DraftExchange {
  readonly #projects: () => Promise<Projects>
  readonly #ports: DraftPorts

  constructor(projects: () => Promise<Projects>, ports: DraftPorts) {
    this.#projects = projects
    this.#ports = ports
  }

  /** Every draft that the school or this browser has, with the school's entry. */
  async list(): Promise<Map<string, ListedDraft | undefined>> {
    const listed = await this.#ports.school.request<ListedDraft[]>('GET', PATH)
    const own = (await (await this.#projects()).list()).filter(({ kind }) => kind === 'lesson')
    return new Map([...own.map(({ id }) => [id, undefined] as const), ...listed.map((one) => [one.id, one] as const)])
  }

  /** Whether the school had the draft as it is now, when they last spoke. */
  isAtSchool = (id: string, files: Files): boolean => this.#agreed()[id]?.digest === digestOf(files)

  markDeleted(id: string): void {
    const agreed = this.#agreed()[id]
    if (agreed) this.#agree(id, { ...agreed, isDeleted: true })
  }

  /** Resolves to what the author has to be told, if anything. Rejects with 409 if another browser was quicker. */
  async exchange(id: string, listed: ListedDraft | undefined): Promise<string | undefined> {
    const projects = await this.#projects()
    // This comes first, so that `#take` notices any save after the files were read.
    const version = (await (await this.#ports.projects()).drafts.load(toDraftId(id)))?.version ?? 0
    const [own, agreed] = [await projects.read(id), this.#agreed()[id]]
    const follows = listed?.revision ?? 0
    const isInStep = follows === agreed?.revision
    if (own === null) {
      if (listed?.isDeleted !== false) return undefined
      if (agreed?.isDeleted && isInStep) return void (await this.#give(id, null, follows))
      return void (await this.#take(id, await this.#fetch(id), version))
    }
    const digest = digestOf(own.files)
    // A school that has lost a draft, or has an older one, was restored from a backup.
    const isAhead = agreed === undefined || digest !== agreed.digest || follows < agreed.revision
    if (listed === undefined || isInStep || listed.isDeleted) {
      if (isAhead) await this.#give(id, own, follows)
      else if (listed?.isDeleted) await projects.remove(id)
      // Its deletion may have been undone.
      else if (agreed.isDeleted) this.#agree(id, { revision: follows, digest })
      return undefined
    }
    const theirs = await this.#fetch(id)
    // Another tab has saved it since the list was made.
    if (theirs.revision === agreed?.revision) return this.exchange(id, { ...listed, revision: theirs.revision })
    if (!isAhead) return void (await this.#take(id, theirs, version))
    if (digestOf(theirs.draft.files) === digest) return void this.#agree(id, { revision: theirs.revision, digest })
    // The school gets the copy first, so that it has their version at every moment.
    const [copy, name] = [this.#ports.newId(), `${theirs.draft.name} (from another browser)`]
    const revision = await this.#give(copy, { ...theirs.draft, name }, 0)
    this.#agree(id, { revision: theirs.revision, digest: '' })
    await this.#take(copy, { revision, draft: { ...theirs.draft, name } }, 0)
    await this.#give(id, own, theirs.revision)
    return `The draft “${own.name}” was also changed elsewhere. That version is now among your drafts as “${name}”.`
  }

  async #fetch(id: string): Promise<{ revision: number; draft: LessonDraft }> {
    const { revision, draft } = await this.#ports.school.request<StoredDraft>('GET', `${PATH}/${id}`)
    if (draft === null) throw new SchoolError('Another browser has just deleted this draft.', 409)
    return { revision, draft }
  }

  async #give(id: string, own: LessonDraft | null, follows: number): Promise<number> {
    const body = { follows, draft: own && { name: own.name, files: own.files } }
    // A server may close the connection before it has read so much, which would look like a failure of the network.
    if (encode(body).length > LESSON_DRAFT_LIMITS.draft)
      throw new SchoolError(
        `A draft can be at most ${LESSON_DRAFT_LIMITS.draft / 2 ** 20} MiB. Remove large files.`,
        413,
      )
    const { revision } = await this.#ports.school.request<SaveResponse>('PUT', `${PATH}/${id}`, body)
    this.#agree(id, { revision, digest: own ? digestOf(own.files) : '' })
    return revision
  }

  /** Saves as another tab would, so an open editor follows, or asks if it has edits of its own. */
  async #take(
    id: string,
    { revision, draft }: { revision: number; draft: LessonDraft },
    follows: number,
  ): Promise<void> {
    const [projects, storage, lessonId] = [await this.#projects(), await this.#ports.projects(), toDraftId(id)]
    const [first, now] = [await storage.read(id), this.#ports.now()]
    if (first === null) await projects.restore({ id, ...draft, kind: 'lesson', created: now, changed: now })
    else {
      const { open = [], active = '' } = (await storage.drafts.load(lessonId)) ?? {}
      const [tab, version] = [this.#ports.newId(), follows + 1]
      const edits = computeFileEdits(first.files, draft.files)
      if ((await storage.drafts.save({ lessonId, version, tab, edits, open, active }, follows)) === 'conflict')
        throw new SchoolError('The draft was edited in this browser while it was syncing.', 409)
      this.#ports.tabs.post({ type: 'saved', lessonId, tab, version })
      await projects.rename(id, draft.name)
    }
    this.#agree(id, { revision, digest: digestOf(draft.files) })
  }

  /** Other tabs write it too, so it is read each time. */
  #agreed(): Record<string, Agreed | undefined> {
    const stored = this.#ports.agreed.read()
    return (isRecord(stored) ? stored : {}) as Record<string, Agreed>
  }

  #agree(id: string, agreed: Agreed): void {
    this.#ports.agreed.write({ ...this.#agreed(), [id]: agreed })
  }
}
