import { openDB, type DBSchema } from 'idb'
import { computeFileEdits, type Files } from '../../shared/stores/contract.ts'
import { toDraftId, toProjectId } from './ids.ts'
import type { ProjectCard, ProjectStorage } from './types.ts'
import { connectLazily, nameDatabase } from '../../shared/stores/storage/connection.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'

interface Tables extends DBSchema {
  cards: { key: string; value: ProjectCard }
  /** The files that each project was created with. They are written once; a save writes only the draft. */
  starts: { key: string; value: Files }
  drafts: { key: string; value: Draft }
}

const ALL = ['cards', 'starts', 'drafts'] as const

/** The playground's projects in IndexedDB. */
export function openProjectDatabase(owner: string, now: () => number): ProjectStorage {
  const use = connectLazily<Tables>((handlers) =>
    openDB(nameDatabase('faultline-projects', owner), 1, {
      ...handlers,
      upgrade(db) {
        db.createObjectStore('cards', { keyPath: 'id' })
        db.createObjectStore('starts')
        db.createObjectStore('drafts', { keyPath: 'lessonId' })
      },
    }),
  )

  return {
    list: () => use((db) => db.getAll('cards')),

    read: (id) =>
      use(async (db) => {
        const transaction = db.transaction(['cards', 'starts'])
        const [card, files] = await Promise.all([
          transaction.objectStore('cards').get(id),
          transaction.objectStore('starts').get(id),
        ])
        return card === undefined || files === undefined ? null : { ...card, files }
      }),

    put: ({ files, ...card }) =>
      use(async (db) => {
        const transaction = db.transaction(ALL, 'readwrite')
        await Promise.all([
          transaction.objectStore('cards').put(card),
          transaction.objectStore('starts').put(files, card.id),
          transaction.objectStore('drafts').delete(toDraftId(card.id)),
          transaction.done,
        ])
      }),

    rename: (id, name) =>
      use(async (db) => {
        const transaction = db.transaction('cards', 'readwrite')
        const card = await transaction.store.get(id)
        await Promise.all([card && transaction.store.put({ ...card, name }), transaction.done])
      }),

    remove: (id) =>
      use(async (db) => {
        const transaction = db.transaction(ALL, 'readwrite')
        await Promise.all([
          transaction.objectStore('cards').delete(id),
          transaction.objectStore('starts').delete(id),
          transaction.objectStore('drafts').delete(toDraftId(id)),
          transaction.done,
        ])
      }),

    drafts: {
      load: async (draftId) => (await use((db) => db.get('drafts', draftId))) ?? null,
      // A project's first files never change, so its draft needs no copy of them.
      save: ({ start: _start, ...draft }, follows) =>
        use(async (db) => {
          const transaction = db.transaction(['cards', 'drafts'], 'readwrite')
          const [cards, drafts] = [transaction.objectStore('cards'), transaction.objectStore('drafts')]
          const [card, stored] = await Promise.all([cards.get(toProjectId(draft.lessonId)), drafts.get(draft.lessonId)])
          if (card === undefined) throw new DOMException('The project was deleted.', 'NotFoundError')
          if ((stored?.version ?? 0) !== follows) return 'conflict'
          // Opening another tab of the editor is saved too, but is no change of the project.
          const changed = isSameWork(stored?.edits ?? {}, draft.edits) ? card.changed : now()
          await Promise.all([drafts.put(draft), cards.put({ ...card, changed }), transaction.done])
          return 'saved'
        }),
      remove: (draftId) => use((db) => db.delete('drafts', draftId)),
    },
  }
}

/** A deleted file counts as an empty one here, which is close enough for a date. */
function isSameWork(one: Draft['edits'], other: Draft['edits']): boolean {
  const asFiles = (edits: Draft['edits']): Files =>
    Object.fromEntries(Object.entries(edits).map(([path, file]) => [path, file ?? '']))
  return Object.keys(computeFileEdits(asFiles(one), asFiles(other))).length === 0
}
