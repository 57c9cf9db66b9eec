import { isSplitArchive, listPieces, type ArchivePiece } from '../../process/archive-pieces.ts'
import type { ImageManifest } from '../../process/image.ts'

/** Few enough that a piece which a program waits for gets much of the connection. */
const AT_ONCE = 2

type Deliver = (path: string, blob: Blob) => void

/** [K33] Fetches the pieces of the sandbox's archives, and passes each to every engine. */
export class PieceDownloads {
  readonly #pieces: Map<string, ArchivePiece>
  readonly #download: (piece: ArchivePiece) => Promise<Blob>
  readonly #fetching = new Map<string, Promise<void>>()
  readonly #here = new Map<string, Blob>()
  readonly #engines = new Set<Deliver>()
  #isFetchingRest = false

  constructor({ files }: ImageManifest, download: (piece: ArchivePiece) => Promise<Blob>) {
    const archives = files.filter(({ path }) => isSplitArchive(path))
    this.#pieces = new Map(archives.flatMap(listPieces).map((piece) => [piece.path, piece]))
    this.#download = download
  }

  has(path: string): boolean {
    return this.#pieces.has(path)
  }

  /** Delivers the pieces so far and all later ones, until the returned function is called. */
  subscribe(deliver: Deliver): () => void {
    for (const [path, blob] of this.#here) deliver(path, blob)
    this.#engines.add(deliver)
    return () => void this.#engines.delete(deliver)
  }

  async fetchCommon(): Promise<void> {
    await Promise.all([...this.#pieces.values()].flatMap((piece) => (piece.isCommon ? this.#fetch(piece) : [])))
  }

  /** A program that needs one package usually needs more, so the rest follows. */
  async fetchMissed(path: string): Promise<void> {
    const piece = this.#pieces.get(path)!
    const fetching = this.#fetch(piece)
    if (!piece.isCommon) this.fetchRest()
    await fetching
  }

  /** Stops at the first failure. Whoever needs a piece then fetches it again, and gets the error. */
  fetchRest(): void {
    if (this.#isFetchingRest) return
    this.#isFetchingRest = true
    const left = [...this.#pieces.values()]
    const fetchNext = async (): Promise<void> => {
      for (let piece = left.shift(); piece; piece = left.shift()) await this.#fetch(piece)
    }
    void Promise.allSettled(Array.from({ length: AT_ONCE }, fetchNext)).then(() => (this.#isFetchingRest = false))
  }

  #fetch(piece: ArchivePiece): Promise<void> {
    const { path } = piece
    let fetching = this.#fetching.get(path)
    if (fetching) return fetching
    fetching = this.#download(piece).then((blob) => {
      this.#here.set(path, blob)
      for (const deliver of this.#engines) deliver(path, blob)
    })
    fetching.catch(() => this.#fetching.delete(path))
    this.#fetching.set(path, fetching)
    return fetching
  }
}
