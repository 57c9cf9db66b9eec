import { Fragment } from 'react'
import { useLessonStores } from '../../lab/index.ts'
import { isOver, explainRootCause, type Span, type SentencePart } from '../../../views/reducers/index.ts'
import { meaningAt, resultWord, tookText } from './span-text.ts'
import styles from './TracesPanel.module.css'

type Known = Parameters<typeof explainRootCause>[1]

/**
 * Explains why a request failed, or took as long as it did. Links lead to the moment or the fault that the text
 * mentions.
 */
export function Why({ span, known }: { span: Span; known: Known }) {
  const { now } = known
  const took = tookText(span, now)
  const sentences = explainRootCause(span, known)
  if (sentences.length === 0) return null
  const asked = !isOver(span, now)
    ? `Why is it waiting for ${took}?`
    : meaningAt(span, now) === 'failed'
      ? `Why ${resultWord(span, now)} after ${took}?`
      : `Why ${took}?`
  return (
    <p className={styles.why} data-meaning={meaningAt(span, now) ?? undefined}>
      <b>{asked}</b>
      {sentences.map((words, i) => (
        <Fragment key={i}>
          {' '}
          {words.map((word, j) => (
            <Part key={j} word={word} />
          ))}
          .
        </Fragment>
      ))}
    </p>
  )
}

function Part({ word }: { word: SentencePart }) {
  const { ui } = useLessonStores()
  if (typeof word === 'string') return word
  const follow =
    'moment' in word
      ? () => ui.getState().select(word.moment.seq, word.moment.t)
      : () => {
          ui.getState().select(word.fault.armedSeq, word.fault.armedAt)
          ui.getState().showPanel('faults')
        }
  return (
    <a
      href="#"
      className={styles.link}
      onClick={(event) => {
        event.preventDefault()
        follow()
      }}
    >
      {word.text}
    </a>
  )
}
