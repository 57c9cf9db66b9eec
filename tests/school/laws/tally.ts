import { KINDS, type Step } from './steps.ts'

/** A law counts only where it could have failed: where a grade rose, an action changed something, and so on. */
const LAWS = [
  'more work',
  'better work',
  'skipped work',
  'raised points',
  'raised points beside a pass',
  'undoing',
  'undoing later',
  'order',
  'preview changes nothing',
  'preview is the effect',
  'effect is exact',
  'move between equal sections',
  'move with a mark',
  'others keep their grades',
  'a partner reads',
  'a stranger does not',
  'pages and file agree',
  'platform agrees',
  'download agrees',
  'doubt',
] as const

/** How often each law was put to the test, and how often the school took each kind of step. */
export class Tally {
  readonly counts = new Map<string, number>([...LAWS, ...KINDS].map((name) => [name, 0]))

  add(name: (typeof LAWS)[number] | Step['kind'], isSo = true): void {
    this.counts.set(name, this.counts.get(name)! + Number(isSo))
  }

  get unused(): string[] {
    return [...this.counts].filter(([, count]) => count === 0).map(([name]) => name)
  }

  toString(): string {
    const list = (names: readonly string[]) => names.map((name) => `${name} ${this.counts.get(name)}`).join(', ')
    return `Laws: ${list(LAWS)}.\nSteps: ${list(KINDS)}.`
  }
}
