import type { LabEvent } from '../../contract/events.ts'

/**
 * A view model that is built from the log. `apply` may change the state in place, because copying 50,000 events for
 * each batch would be too slow. `version` increases with every event, so that a view knows when to draw again. The
 * result does not depend on how the log is split into batches.
 */
export interface View {
  version: number
}

export interface Reducer<S extends View> {
  create(): S
  apply(state: S, events: readonly LabEvent[], from?: number, to?: number): S
  /**
   * Returns a function that restores this state, however it changes later. This is cheap: data that only grows is not
   * copied until then.
   */
  keep?(state: S): () => S
}

/** Makes a reducer from a function that handles one event. */
export function reducer<S extends View>(
  create: () => S,
  take: (state: S, event: LabEvent) => void,
  keep?: Reducer<S>['keep'],
): Reducer<S> {
  return {
    create,
    ...(keep && { keep }),
    apply(state, events, from = 0, to = events.length) {
      for (let i = from; i < to; i++) {
        take(state, events[i]!)
        state.version++
      }
      return state
    },
  }
}

/**
 * Keeps a reducer's state at one position of a log. Moving forward applies only the new events. Moving back starts from
 * the nearest saved state, or from the beginning if there is none.
 */
export interface Fold<S extends View> {
  /** The state after the first `count` events. This may be the same object as last time, with changes. */
  at(count: number): S
  /** The number of events that have been applied. */
  taken(): number
}

/** Saved states of a log, one after every `every` events. Folds of the same log can share them. */
export interface FoldSnapshots<S extends View> {
  every: number
  states: (() => S)[]
}

export const createFoldSnapshots = <S extends View>(every = 1000): FoldSnapshots<S> => ({ every, states: [] })

export function fold<S extends View>(
  of: Reducer<S>,
  events: readonly LabEvent[],
  { every, states }: FoldSnapshots<S> = createFoldSnapshots(),
): Fold<S> {
  let state = of.create()
  let taken = 0
  const goTo = (count: number): void => {
    const place = Math.min(states.length, Math.floor(count / every))
    if (count >= taken && place * every <= taken) return
    taken = place * every
    state = place === 0 ? of.create() : states[place - 1]!()
  }
  return {
    at(count) {
      goTo(count)
      while (taken < count) {
        const next = Math.min(count, (Math.floor(taken / every) + 1) * every)
        of.apply(state, events, taken, next)
        taken = next
        if (of.keep && taken === (states.length + 1) * every) states.push(of.keep(state))
      }
      return state
    },
    taken: () => taken,
  }
}
