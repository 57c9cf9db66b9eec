import type { ComponentType } from 'react'
import type { Hunk, Mark as MarkOf, Moment as MomentOf, SittingResult, Task } from '../../../contract/sitting.ts'
import { hunkText } from '../../../course/diff/apply-diff.ts'
import { Mark } from '../../design/index.ts'
import styles from './sitting.module.css'

type ShowMoment = ComponentType<{ moment: MomentOf }>

export const Verdict = ({ result: { passed, reason } }: { result: SittingResult }) => (
  <div role="status">
    <p className={styles.verdict}>
      <Mark meaning={passed ? 'healthy' : 'failed'} size={12} /> {passed ? 'Passed' : 'Not passed'}
    </p>
    <p>{reason}</p>
  </div>
)

interface Props {
  result: SittingResult
  /** For their model solutions. */
  tasks: readonly Task[]
  Moment: ShowMoment
}

/** The marks of a result, by skill. */
export function Skills({ result: { skills, marks }, tasks, Moment }: Props) {
  return skills.map(({ name, points, pointsMax }) => (
    <section key={name}>
      <h3>
        <span>{name}</span>{' '}
        <span>
          {points} of {pointsMax}
        </span>
      </h3>
      <ul className={styles.marks}>
        {marks
          .filter(({ skill }) => skill === name)
          .map((mark) => (
            <Line
              key={mark.id}
              mark={mark}
              Moment={Moment}
              solution={tasks.find((task) => task.name === mark.id)?.solution ?? []}
            />
          ))}
      </ul>
    </section>
  ))
}

function Line({
  mark: { title, points, pointsMax, message, moments },
  solution,
  Moment,
}: {
  mark: MarkOf
  solution: Hunk[]
  Moment: ShowMoment
}) {
  return (
    <li>
      <p>
        <Mark meaning={points === pointsMax ? 'healthy' : 'failed'} /> <span>{title}</span>{' '}
        <span className={styles.faint}>
          {points} of {pointsMax}
        </span>
      </p>
      {message !== '' && <p className={styles.faint}>{message}</p>}
      {moments.map((moment) => (
        <Moment key={moment.words} moment={moment} />
      ))}
      {solution.length > 0 && <Solution hunks={solution} />}
    </li>
  )
}

function Solution({ hunks }: { hunks: Hunk[] }) {
  return (
    <details className={styles.solution}>
      <summary>A model solution</summary>
      {hunks.map((hunk, i) => (
        <pre key={i} tabIndex={0} role="group" aria-label={`Change ${i + 1}, in ${hunk.path}`}>
          <b>{hunk.path}</b>
          {`\n${hunkText(hunk)}`}
        </pre>
      ))}
    </details>
  )
}
