import { useStore } from 'zustand/react'
import { plural } from '../../lib/plural.ts'
import { canEdit, useWorkspace } from '../lab/index.ts'
import { Button, InlineCode } from '../design/index.ts'
import { excuseMutation, keepMutation } from './stores/mutants.ts'
import type { Survivor } from './stores/mutations.ts'
import { useDraft } from './context.ts'
import section from '../playground/breaks/Breaks.module.css'
import styles from './Editor.module.css'

/** Runs `faultline mutate`, and lists the mutants that the checks accept. */
export function Mutations() {
  const draft = useDraft()
  const { status, tried, survivors, problem, search, stop } = useStore(draft.mutations)
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  // If the solution fails a check, every mistake would seem to be caught.
  const isSolved = useStore(draft.proof, ({ rows }) => rows.some(({ kind, ok }) => kind === 'solution' && ok))
  const settle = (settled: Survivor, how: typeof excuseMutation) => {
    how(draft, settled)
    draft.mutations.setState({ survivors: survivors.filter((one) => one !== settled) })
  }
  return (
    <section className={section.section} aria-labelledby="mutations">
      <h2 id="mutations">Mutants that pass</h2>
      <p className={section.soft} role="status">
        {status === 'running'
          ? `Checking mutants of your solution… ${tried} so far.`
          : status === 'done'
            ? outcomeOf(tried, survivors.length)
            : problem ||
              'Runs the checks on mutants: copies of your solution, each with one mistake. The solution must pass first.'}
      </p>
      <div className={section.actions}>
        <Button
          size="sm"
          isDisabled={status !== 'running' && !isSolved}
          onPress={status === 'running' ? stop : () => void draft.read().then(search)}
        >
          {status === 'running' ? 'Stop' : status === 'done' ? 'Try them again' : 'Try mutants'}
        </Button>
      </div>
      {survivors.map((one, i) => (
        <div key={i} className={section.found}>
          <h3>
            <InlineCode text={`${one.file}:${one.line}: ${one.what}`} />
          </h3>
          <div className={styles.change}>
            {one.diff.map((line, place) => {
              const Line = line.startsWith('-') ? 'del' : line.startsWith('+') ? 'ins' : 'span'
              return <Line key={place}>{line}</Line>
            })}
          </div>
          <div className={section.actions}>
            <Button
              size="sm"
              isDisabled={!isEditable}
              aria-description={one.what}
              onPress={() => settle(one, keepMutation)}
            >
              Keep as a mutant
            </Button>
            <Button
              size="sm"
              isDisabled={!isEditable}
              aria-description={one.what}
              onPress={() => settle(one, excuseMutation)}
            >
              Record as harmless
            </Button>
          </div>
        </div>
      ))}
    </section>
  )
}

function outcomeOf(tried: number, passing: number): string {
  if (tried === 0) return 'No mutants could be generated from the lines that the solution adds to the starter.'
  if (passing === 0) return `${plural(tried, 'mutant')} tried. None is left to review.`
  return `${plural(tried, 'mutant')} tried. Those below pass every check, despite a deliberate change to your solution. If the change is not a bug, record it as harmless. Otherwise, add a promise or a check that catches it.`
}
