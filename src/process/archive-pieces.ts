import type { SiteFile } from '../lib/site-file.ts'

/** What the interpreter's file system needs of a file that it only reads. */
export interface Archive {
  length: number
  subarray(from: number, to: number): Uint8Array
  /** Only if `subarray` has to make a copy: fills `target` with the bytes from an offset on. */
  copyTo?(this: void, target: Uint8Array, from: number): void
}

/** An archive whose `size` bytes are not in one array. */
export const scatteredArchive = (size: number, copyTo: NonNullable<Archive['copyTo']>): Archive => ({
  length: size,
  copyTo,
  subarray(from, to) {
    const bytes = new Uint8Array(Math.max(0, Math.min(to, size) - from))
    copyTo(bytes, from)
    return bytes
  },
})

/** Python reads 128 kB for each module that it imports, so copies in between would be gigabytes of garbage in a Check. */
export function copyFromArchive(archive: Archive, target: Uint8Array, from: number): void {
  if (archive.copyTo) archive.copyTo(target, from)
  else target.set(archive.subarray(from, from + target.length))
}

/** The archives that a site may split by package. */
const SPLIT_ARCHIVES = ['site.zip', 'stdlib.zip'] as const
export type SplitArchive = (typeof SPLIT_ARCHIVES)[number]

export const isSplitArchive = (path: string): boolean => SPLIT_ARCHIVES.some((name) => name === path)

/** Some ranges of an archive's bytes, one after the other. */
export interface ArchivePiece extends SiteFile {
  ranges: [from: number, to: number][]
  /** Nearly every check reads it, so it is fetched as soon as an engine is ready. */
  isCommon?: true
}

type SplitFile = SiteFile & { pieces?: ArchivePiece[] }

/** An archive that is not split is its own only piece. */
export const listPieces = (file: SplitFile): ArchivePiece[] =>
  file.pieces ?? [{ ...file, ranges: [[0, file.size]], isCommon: true }]

/** How pieces reach an engine. */
export interface PieceSource {
  /** Resolves when the piece arrives, whether or not it was requested. After a failure, it may be called again. */
  receive(path: string): Promise<Archive>
  request(path: string): void
}

interface Piece {
  listed: ArchivePiece
  bytes: Archive | null
  arrival: Promise<void>
}

/** A range of an archive, and where it starts in its piece. */
interface Range {
  from: number
  to: number
  piece: Piece
  offset: number
}

/** [P5] The archives of libraries in a browser, where they arrive package by package (decision 9). */
export class ArchivePieces {
  /** How many reads have found their piece missing. */
  misses = 0
  readonly #source: PieceSource
  readonly #pieces: Piece[] = []
  readonly #ranges = new Map<SplitArchive, Range[]>()
  #missed: Promise<void>[] = []
  #missing = 0

  constructor({ files }: { files: SplitFile[] }, source: PieceSource) {
    this.#source = source
    for (const name of SPLIT_ARCHIVES) {
      const ranges = listPieces(files.find(({ path }) => path === name)!).flatMap((listed) => this.#add(listed))
      this.#ranges.set(
        name,
        ranges.sort((a, b) => a.from - b.from),
      )
    }
  }

  get isComplete(): boolean {
    return this.#missing === 0
  }

  /** Only what `countReadable` allows may be read from it. */
  open(name: SplitArchive): Archive {
    const archive = scatteredArchive(this.#ranges.get(name)!.at(-1)!.to, (target, from) => {
      const to = from + target.length
      for (const { from: start, to: end, piece, offset } of this.#overlapping(name, from, to)) {
        const [first, last] = [Math.max(from, start), Math.min(to, end)]
        copyFromArchive(piece.bytes!, target.subarray(first - from, last - from), offset + first - start)
      }
    })
    // Emscripten's mmap copies an array itself if it needs all of it. With this length, it always asks for a part.
    return { ...archive, length: Infinity }
  }

  /**
   * How many of these bytes can be read at once. Python reads ahead, so a read may end early. If not even the first
   * byte is here, its piece is requested, and the result is null.
   */
  countReadable(name: SplitArchive, position: number, length: number): number | null {
    const gap = this.#overlapping(name, position, position + length).find(({ piece }) => piece.bytes === null)
    if (gap === undefined) return length
    if (gap.from > position) return gap.from - position
    this.misses++
    this.#missed.push(this.#fetch(gap.piece))
    return null
  }

  /** Resolves when the pieces that reads have missed are here. Rejects if one of them cannot be fetched. */
  async waitForMissed(): Promise<void> {
    const missed = this.#missed
    try {
      await Promise.all(missed)
    } finally {
      this.#missed = this.#missed.filter((arrival) => !missed.includes(arrival))
    }
  }

  /** The pieces that nearly every check reads. They are sent without a request. */
  async waitForCommon(): Promise<void> {
    await Promise.all(this.#pieces.filter(({ listed }) => listed.isCommon).map(({ arrival }) => arrival))
  }

  async fetchAll(): Promise<void> {
    await Promise.all(this.#pieces.map((piece) => this.#fetch(piece)))
  }

  #fetch({ listed, bytes, arrival }: Piece): Promise<void> {
    if (bytes === null) this.#source.request(listed.path)
    return arrival
  }

  #add(listed: ArchivePiece): Range[] {
    const piece: Piece = { listed, bytes: null, arrival: Promise.resolve() }
    this.#pieces.push(piece)
    this.#missing++
    this.#listen(piece)
    let size = 0
    return listed.ranges.map(([from, to]) => ({ from, to, piece, offset: (size += to - from) - (to - from) }))
  }

  #listen(piece: Piece): void {
    piece.arrival = this.#source.receive(piece.listed.path).then((bytes) => {
      piece.bytes = bytes
      this.#missing--
    })
    piece.arrival.catch(() => this.#listen(piece))
  }

  #overlapping(name: SplitArchive, from: number, to: number): Range[] {
    return this.#ranges.get(name)!.filter((range) => range.from < to && range.to > from)
  }
}
