import type { Edition } from './edition.ts'
import type { FileContent } from './files.ts'

/** A lesson's earlier editions in a site, beside its images. */
export const SERVED_EDITIONS = 'earlier-editions.json.gz'

type Places = Record<string, number>

/** Most files are the same in every edition, and too far apart for gzip to notice, so each is listed once. */
export interface ServedEditions {
  contents: FileContent[]
  editions: (Omit<Edition, 'start' | 'checks'> & { start: Places; checks: Places })[]
}

const mapValues = <From, To>(record: Record<string, From>, map: (value: From) => To): Record<string, To> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]))

export function packServedEditions(all: readonly Edition[]): ServedEditions {
  const [contents, places] = [[] as FileContent[], new Map<string, number>()]
  const placeOf = (file: FileContent): number => {
    const key = JSON.stringify(file)
    if (!places.has(key)) places.set(key, contents.push(file) - 1)
    return places.get(key)!
  }
  const editions = all.map((one) => ({
    ...one,
    start: mapValues(one.start, placeOf),
    checks: mapValues(one.checks, placeOf),
  }))
  return { contents, editions }
}

export const unpackServedEditions = ({ contents, editions }: ServedEditions): Edition[] =>
  editions.map((one) => ({
    ...one,
    start: mapValues(one.start, (place) => contents[place]!),
    checks: mapValues(one.checks, (place) => contents[place] as string),
  }))
