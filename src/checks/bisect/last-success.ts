/**
 * The last of `count` places that succeeds, or -1. If one succeeds, so do all or most of those before it. So the search
 * goes back from the end in doubling steps to the first success, and then halves the remaining range.
 */
export async function lastSuccess(count: number, succeeds: (place: number) => Promise<boolean>): Promise<number> {
  let good = -1
  let bad = count
  for (let back = 1; good < 0 && bad > 0; back *= 2) {
    const place = Math.max(0, count - back)
    if (await succeeds(place)) good = place
    else bad = place
  }
  while (good >= 0 && bad - good > 1) {
    const middle = Math.floor((good + bad) / 2)
    if (await succeeds(middle)) good = middle
    else bad = middle
  }
  return good
}
