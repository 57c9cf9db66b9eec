import type { FigureVersion, FigureView } from './figure.ts'
import type { SavedFault, SavedRequest } from './saved-actions.ts'

/** [D60] One thing that a learner does to the lab. */
export type Act =
  /** With `meanwhile`, the next act does not wait for the response, or for the command to end. */
  | { do: 'send'; request: SavedRequest; meanwhile?: true }
  | { do: 'kubectl'; args: string[]; meanwhile?: true }
  /** A fault's link is a switch, so it toggles. */
  | { do: 'inject' | 'toggle'; fault: SavedFault }
  /** Without a fault, it clears all. */
  | { do: 'clear'; fault?: SavedFault }
  /** `service` may also be one of its replicas, such as `orders-2`. */
  | { do: 'crash' | 'stop' | 'restart'; service: string }
  | { do: 'publish'; service: string; channel: string; body: string }
  | { do: 'wait'; ms: number }
  /** Without `replace`, the file becomes that of the solution. */
  | { do: 'edit'; path: string; replace?: [old: string, next: string] }
  /** Makes the change of the coding step, or outside one the rest of the solution. */
  | { do: 'solve' }
  /** Starts the lab afresh. */
  | { do: 'run' }

export interface TextLink {
  kind: 'request' | 'fault' | 'kubectl' | 'panel' | 'file'
  /** The value of its data attribute, such as the name of a saved request. */
  target: string
  /** How many earlier links have the same kind and target. */
  nth: number
  words: string
  /** The function, class or line of a file. */
  name?: string
  line?: number
}

/** Something in a lesson's text that a learner acts on. `line` is that of lesson.md. */
export type Cue = { line: number } &
  /** A link in a box that learners may skip, such as a hint, has no acts. What they do by hand has no link. */
  (
    | { is: 'action'; acts: Act[]; link?: TextLink }
    /** `step` and `prediction` are indexes into the lesson's lists. */
    | { is: 'step'; step: number }
    /** `lines`: those of the step's conditions. */
    | { is: 'end of step'; step: number; lines: number[] }
    | { is: 'prediction'; prediction: number; answers: { line: number; isMarked: boolean }[] }
    /** It runs in a lab of its own. What `before` does is not drawn. */
    | {
        is: 'figure'
        id: string
        title: string
        view: FigureView
        versions: FigureVersion[]
        before: Act[]
        acts: Act[]
      }
  )
export type CueOf<K extends Cue['is']> = Extract<Cue, { is: K }>
