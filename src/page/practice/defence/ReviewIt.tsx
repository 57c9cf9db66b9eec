import { Check, GitPullRequest, Lock } from 'lucide-react'
import { useCallback, useEffect, useRef, useState } from 'react'
import { DEFENCE_LIMITS, type ReviewQuestion } from '../../../contract/defence.ts'
import { Button } from '../../design/Button.tsx'
import { classes } from '../../design/classes.ts'
import { InlineCode } from '../../design/InlineCode.tsx'
import review from '../review/Review.module.css'
import { NO_DIFFERENCE, Trial, TWO_LABS, type Tried } from '../review/Trial.tsx'
import type { AskedAs } from './asked-props.ts'
import { ChangeDiff } from './ChangeDiff.tsx'
import styles from './Defence.module.css'
import { OwnCode } from './OwnCode.tsx'

type Props = AskedAs<ReviewQuestion>

/** The candidate approves a change to their code, or predicts what it breaks and proves that. */
export function ReviewIt(props: Props) {
  const { lab, question, prediction, sending } = props
  return (
    <>
      <h2 id="challenge">
        <GitPullRequest aria-hidden="true" /> Review it
      </h2>
      <p className={review.text}>
        This pull request changes your code. Its author says that callers will notice nothing.
      </p>
      <div className={styles.columns}>
        <div>
          <ChangeDiff files={lab.files} change={question.change} />
          <OwnCode lab={lab} offers={question.offers} shown={question.change.file} />
        </div>
        <div>
          {prediction === undefined ? <Deciding {...props} /> : <Proving {...props} prediction={prediction} />}
          <p role="alert" className={review.problem}>
            {sending.problem}
          </p>
        </div>
      </div>
    </>
  )
}

function Deciding({ question, sending: { send, isBusy }, onPredict, onAnswer }: Props) {
  const [chosen, setChosen] = useState<number | 'nothing'>()
  const [lacksChoice, setLacksChoice] = useState(false)
  const option = (value: number | 'nothing', text: string) => (
    <label key={value} className={styles.option}>
      <input type="radio" name="prediction" checked={chosen === value} onChange={() => setChosen(value)} />
      <span>
        <InlineCode text={text} />
      </span>
    </label>
  )
  const decide = () => {
    if (chosen === undefined) setLacksChoice(true)
    else send(() => (chosen === 'nothing' ? onAnswer({ kind: 'approve' }) : onPredict(chosen)))
  }
  const Icon = chosen === 'nothing' ? Check : Lock
  return (
    <form
      className={styles.side}
      onSubmit={(event) => {
        event.preventDefault()
        decide()
      }}
    >
      <fieldset className={styles.options}>
        <legend>
          <h3>What can callers see with this change?</h3>
        </legend>
        {option('nothing', 'No difference: the change is harmless')}
        {question.options.map((text, i) => option(i, text))}
      </fieldset>
      <p className={review.soft}>
        Approving a harmless change earns a point. Approving a bug, or predicting one where there is none, costs a
        point. A prediction is final, and earns a point if it is right and you then prove the bug. If several are right,
        choose one that you can prove.
      </p>
      <div className={styles.buttons}>
        <Button type="submit" variant="primary" icon={<Icon aria-hidden="true" />} aria-disabled={isBusy}>
          {chosen === 'nothing' ? 'Approve' : 'Lock this prediction'}
        </Button>
        <Button variant="quiet" aria-disabled={isBusy} onPress={() => send(() => onAnswer({ kind: 'skip' }))}>
          Skip this challenge
        </Button>
        <span role="alert" className={review.problem}>
          {lacksChoice && chosen === undefined && 'First choose an answer.'}
        </span>
      </div>
    </form>
  )
}

function Proving({ lab, question, prediction, draft, sending, onDraft, onAnswer }: Props & { prediction: number }) {
  const [{ offers, change, options }] = useState(question)
  const open = useCallback(() => lab.openBench(offers, change), [lab, offers, change])
  const [{ actions: proof, differs }, setTried] = useState<Tried>({
    actions: draft?.kind === 'bug' ? draft.proof : [],
    differs: false,
  })
  const box = useRef<HTMLElement>(null)
  useEffect(() => {
    box.current!.focus({ preventScroll: true })
    box.current!.scrollIntoView()
  }, [])
  const onChange = (tried: Tried) => {
    setTried(tried)
    onDraft?.({ kind: 'bug', prediction, proof: tried.actions })
  }
  const submit = () => sending.send(() => onAnswer({ kind: 'bug', prediction, proof }))
  return (
    <section ref={box} tabIndex={-1} className={classes(styles.side, styles.proving)} aria-labelledby="proof">
      <h3 id="proof">Prove it, in at most {DEFENCE_LIMITS.moves} moves</h3>
      <p className={styles.locked}>
        <Lock aria-hidden="true" />
        <span>
          Your prediction: <InlineCode text={options[prediction] ?? ''} />
        </span>
      </p>
      <p className={review.soft}>{TWO_LABS} Undoing a move costs nothing.</p>
      <Trial
        open={open}
        first={proof}
        verdict={(isShown) => (isShown ? 'The outcomes differ, so you can submit this proof.' : NO_DIFFERENCE)}
        onChange={onChange}
      >
        <Button variant={differs ? 'primary' : 'secondary'} aria-disabled={sending.isBusy} onPress={submit}>
          {differs ? 'Submit the proof' : proof.length > 0 ? 'Submit anyway' : 'Submit without a proof'}
        </Button>
        <span className={styles.count}>
          {proof.length} of {DEFENCE_LIMITS.moves} moves
        </span>
      </Trial>
    </section>
  )
}
