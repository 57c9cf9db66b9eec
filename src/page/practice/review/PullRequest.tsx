import { Check, GitPullRequest, X } from 'lucide-react'
import { useCallback, useMemo, useState, type ReactNode } from 'react'
import type { DiffLine } from '../../../course/diff/line-diff.ts'
import { changedFiles, formatDiffLine } from '../../../course/review/changed-files.ts'
import { gradeJudgement, type OpenPull, type Judgement, type Pulls } from './stores/grade.ts'
import type { Grade, Item } from './stores/history.ts'
import { Button } from '../../design/Button.tsx'
import { InlineCode } from '../../design/InlineCode.tsx'
import { Diff, OtherFiles } from './Diff.tsx'
import { Loaded } from './Loaded.tsx'
import { Proof } from './Proof.tsx'
import styles from './Review.module.css'
import { Verdict } from './Verdict.tsx'

interface Props {
  /** A link to the lesson. */
  lesson: ReactNode
  onGrade(grade: Grade): void
}

/** [RV4] The learner approves a change, or points to its bug and proves it. */
export function PullRequest({ daily, item, ...rest }: Props & { daily: Pulls; item: Item }) {
  const load = useCallback(() => daily.open(item), [daily, item])
  return <Loaded load={load}>{(pull) => <Reviewing pull={pull} {...rest} />}</Loaded>
}

function Reviewing({ pull, lesson, onGrade }: Props & { pull: OpenPull }) {
  const { review, main } = pull
  const hasBug = review.bug !== undefined
  const files = useMemo(() => changedFiles(main, review), [main, review])
  const [line, setLine] = useState<DiffLine | null>(null)
  const [lacksLine, setLacksLine] = useState(false)
  const [lab, setLab] = useState<'closed' | 'own' | 'model'>('closed')
  const [judgement, setJudgement] = useState<Judgement | null>(null)
  const isGuilty = (one: DiffLine): boolean => review.bug?.lines.includes(formatDiffLine(one)) ?? false

  const judge = (isApproved: boolean, hasProof = false) => {
    if (judgement !== null) return
    const made = { isApproved, hasProof, hasWavered: lab === 'own', hasLine: line !== null && isGuilty(line) }
    setJudgement(made)
    onGrade(gradeJudgement(hasBug, made))
  }
  return (
    <section aria-labelledby="item">
      <h2 id="item">
        <GitPullRequest aria-hidden="true" /> {review.title}
      </h2>
      <p className={styles.text}>
        <InlineCode text={review.description} />
      </p>
      <p className={styles.soft}>
        The author of this pull request says that callers and other services will notice no difference. Approve it, or
        choose the line that causes a bug.
      </p>
      <Diff files={files} choice={{ chosen: line, onChoose: setLine, isGuilty: judgement && isGuilty }} />
      <OtherFiles files={main} shown={files.map(({ path }) => path)} />
      {lab === 'closed' && judgement === null && (
        <div className={styles.buttons}>
          <Button icon={<Check aria-hidden="true" />} onPress={() => judge(true)}>
            Approve
          </Button>
          <Button icon={<X aria-hidden="true" />} onPress={() => (line === null ? setLacksLine(true) : setLab('own'))}>
            Request changes
          </Button>
          <span role="alert" className={styles.problem}>
            {lacksLine && line === null && 'First choose the line that causes the bug.'}
          </span>
        </div>
      )}
      {lab === 'own' && (
        <Proof pull={pull} onProof={() => judge(false, true)}>
          {judgement === null && (
            <>
              <Button onPress={() => judge(true)}>Approve after all</Button>
              <Button onPress={() => judge(false)}>Show the verdict</Button>
            </>
          )}
        </Proof>
      )}
      {judgement !== null && (
        <Verdict
          title={headlineOf(hasBug, judgement)}
          text={review.verdict}
          isRight={gradeJudgement(hasBug, judgement) !== 'again'}
        >
          <p>
            {hasBug && 'The lines that cause the bug are marked above. '}The lesson: {lesson}
          </p>
          {hasBug && !judgement.hasProof && lab !== 'model' && (
            <p className={styles.buttons}>
              <Button onPress={() => setLab('model')}>Show a proof</Button>
            </p>
          )}
        </Verdict>
      )}
      {lab === 'model' && <Proof pull={pull} model={review.bug!.proof} />}
    </section>
  )
}

function headlineOf(hasBug: boolean, { isApproved, hasLine, hasProof }: Judgement): string {
  if (!hasBug) return isApproved ? 'Right: the change is correct' : 'This change is correct'
  if (isApproved) return 'You approved a bug'
  if (hasProof) return hasLine ? 'You found the bug, and proved it' : 'You proved the bug, but it is on another line'
  return hasLine ? 'You found the bug, but did not prove it' : 'There is a bug, but on another line'
}
