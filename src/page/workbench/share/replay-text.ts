import type { SharedState } from '../../lab/index.ts'

/** Describes how a shared run compares with its replay. Never uses text from the link, which may contain anything. */
export function replayStatusText(
  { link, arrival, otherLesson, otherLibraries }: SharedState,
  clock: (t: number) => string,
): string {
  const { moment } = link
  const place = moment === undefined ? '' : `event ${moment.seq} at ${clock(moment.t)}`
  const why = otherLesson
    ? 'The lesson has changed since the link was made.'
    : otherLibraries
      ? 'The files and actions are the same, but the Python libraries have changed since the link was made.'
      : 'The files and actions are the same, but the link was made with a different version of the page.'
  if (link.hasStandIns && moment !== undefined && arrival.kind !== 'playing' && !otherLesson)
    return arrival.kind === 'similar'
      ? `This is a replay with placeholders for the sender’s secrets, at ${clock((arrival.found ?? moment).t)}.`
      : 'The replay differs from the shared run, probably because the sender’s secrets were left out.'
  switch (arrival.kind) {
    case 'playing':
      return moment === undefined
        ? `It is being replayed up to ${clock(link.until)}.`
        : `It is being replayed up to ${place}.`
    case 'no-run':
      return `It runs in your browser${link.hasStandIns ? ', with placeholders for the sender’s secrets' : ''}.`
    case 'same':
      return `This is an exact replay, at ${place}.`
    case 'similar':
      return `This is ${arrival.found === undefined ? place : `event ${arrival.found.seq} at ${clock(arrival.found.t)}, which was ${place}`}, but the run differs from the shared one earlier. ${why}`
    case 'differs':
      return `The replay differs from the shared run: where ${place} was “${moment?.kind ?? ''}”, there is now “${arrival.found.kind}” at ${clock(arrival.found.t)}. ${why}`
    case 'missing':
      return `The replay differs from the shared run: it ended before ${place}. ${otherLesson ? why : 'Its files may not run here. See the notices and logs.'}`
    case 'end':
      return `It has been replayed up to ${clock(link.until)}.`
  }
}
