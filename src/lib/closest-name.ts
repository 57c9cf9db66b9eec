/** No real name is longer. The limit bounds the comparison, whose time grows with the product of both lengths. */
const MAX_NAME_LENGTH = 200
/** The most pairs of characters to compare for one suggestion. */
const MAX_COMPARISONS = 500_000

/** Returns the name that a misspelt word most likely stands for, or null if none is close. */
export function findClosestName(word: string, names: readonly string[]): string | null {
  if (word.length > MAX_NAME_LENGTH) return null
  let left = MAX_COMPARISONS
  const ranked = names
    .filter(({ length }) => length <= MAX_NAME_LENGTH && (left -= length * word.length) >= 0)
    .map((name) => ({ name, distance: editDistance(word.toLowerCase(), name.toLowerCase()) }))
    .sort((a, b) => a.distance - b.distance)
  const best = ranked[0]
  return best && best.name !== word && best.distance <= Math.max(1, Math.floor(best.name.length / 3)) ? best.name : null
}

/** Damerau-Levenshtein distance: two swapped letters count as one mistake. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, i) => i)]
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    const above = rows[i - 1]!
    for (let j = 1; j <= b.length; j++) {
      const change = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      row.push(Math.min(change, above[j]! + 1, row[j - 1]! + 1, swapped ? rows[i - 2]![j - 2]! + 1 : Infinity))
    }
    rows.push(row)
  }
  return rows[a.length]![b.length]!
}
