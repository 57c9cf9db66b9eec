import { useEffect, useRef, useState, type RefObject } from 'react'
import { createPortal } from 'react-dom'
import { getErrorMessage } from '../../lib/error-message.ts'
import { useLesson, useLessonStores, type LessonStores } from '../lab/index.ts'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { listPredictionActions } from '../../course/review/trial-log.ts'
import { findTrueAnswer } from '../../views/reducers/prediction.ts'
import { PredictionResult, type Result } from './PredictionResult.tsx'

/** The answer that the learner chose. Each click creates a new object. */
export interface Guess {
  prediction: number
  choice: number
}

/**
 * Compares the learner's prediction with what the lab does to their own files. The text was made at build time, so this
 * changes its elements directly: it marks the answers, and inserts the result into the space reserved for it.
 */
export default function Predictions({ text, guess }: { text: RefObject<HTMLElement | null>; guess: Guess }) {
  const stores = useLessonStores()
  const { predictions = [] } = useLesson()
  const [results, setResults] = useState<ReadonlyMap<number, Result>>(new Map())
  const running = useRef(new Set<number>())

  useEffect(() => {
    const { prediction: number, choice } = guess
    const prediction = predictions[number]
    if (prediction === undefined || running.current.has(number)) return
    running.current.add(number)
    const show = (result: Result) => {
      mark(boxOf(text.current, number), result)
      setResults((all) => new Map(all).set(number, result))
    }
    show({ state: 'running', choice })
    tryIt(prediction, choice, stores)
      .then(show, (error: unknown) => show({ state: 'failed', choice, why: getErrorMessage(error) }))
      .finally(() => running.current.delete(number))
  }, [guess, predictions, stores, text])

  return [...results].map(([number, result]) => {
    const room = boxOf(text.current, number)?.querySelector('.outcome')
    return (
      room && createPortal(<PredictionResult prediction={predictions[number]!} result={result} />, room, String(number))
    )
  })
}

const boxOf = (text: HTMLElement | null, number: number): Element | null =>
  text?.querySelector(`[data-prediction="${number}"]`) ?? null

async function tryIt(prediction: Prediction, choice: number, { tryOut, lesson }: LessonStores): Promise<Result> {
  if (tryOut === undefined)
    throw new Error('This run is someone else’s. Open the lesson itself to test this prediction on your own files.')
  const tried = await tryOut(listPredictionActions(prediction, lesson))
  return { state: 'done', choice, happened: findTrueAnswer(prediction.choices, tried.events), tried }
}

function mark(box: Element | null, result: Result): void {
  for (const [i, answer] of (box?.querySelectorAll('.choice') ?? []).entries()) {
    answer.toggleAttribute('data-chosen', i === result.choice)
    answer.toggleAttribute('data-happened', result.state === 'done' && i === result.happened)
  }
}
