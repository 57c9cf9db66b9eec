import { createContext, useContext, useEffect, useMemo, useRef, useState, type ReactNode } from 'react'
import type { Answer, Question, Questions } from '../../../../views/metrics/questions.ts'
import { traces } from '../../../../views/reducers/index.ts'
import { useWholeView, type Moment } from '../../../workbench/time/moment.ts'
import { MetricsClient, type Log } from './client.ts'

const ClientContext = createContext<MetricsClient | null>(null)

/** Whoever asks below it shares one worker, which ends with the panel. */
export function MetricsClientProvider({ children }: { children: ReactNode }) {
  const client = useMemo(() => new MetricsClient(), [])
  useEffect(() => () => client.end(), [client])
  return <ClientContext value={client}>{children}</ClientContext>
}

/** While a run goes on, the same question is asked again after so many ms. */
const PAUSE = 400

/** The latest answer to a question, null before the first; and whether it is that of an earlier question. */
export function useMetricsQuery<Q extends Question | Questions>(
  question: Q | null,
  moment: Moment,
): { answer: Answer<Q> | null; isEarlier: boolean } {
  const client = useContext(ClientContext)!
  const log: Log = { events: moment.events, view: useWholeView(traces, moment) }
  const key = question === null ? '' : JSON.stringify(question)
  const [known, setKnown] = useState<{ of: string; answer: Answer<Q> } | null>(null)
  const latest = useRef({ key, question, log })
  latest.current = { key, question, log }
  const state = useRef({ isHidden: false, isAsking: false, timer: 0, asked: -Infinity, of: '', version: -1 })

  useEffect(() => {
    const now = state.current
    now.isHidden = false
    const ask = async () => {
      now.timer = 0
      const { key, question, log } = latest.current
      const version = log.events.length
      if (question === null || (now.of === key && now.version === version)) return
      Object.assign(now, { isAsking: true, asked: performance.now(), of: key, version })
      const answer = await client.ask(question, log)
      now.isAsking = false
      if (answer === null) now.version = -1
      else setKnown({ of: key, answer })
      soon()
    }
    const soon = () => {
      if (now.isHidden || now.isAsking || now.timer !== 0) return
      const isNew = expressionIn(latest.current.key) !== expressionIn(now.of)
      now.timer = window.setTimeout(() => void ask(), isNew ? 0 : Math.max(0, now.asked + PAUSE - performance.now()))
    }
    soon()
  }, [client, key, moment.events, moment.version])
  // A hidden panel keeps its state, and runs its effects again when it is shown.
  useEffect(
    () => () => {
      clearTimeout(state.current.timer)
      Object.assign(state.current, { isHidden: true, timer: 0 })
    },
    [],
  )
  return { answer: question === null ? null : (known?.answer ?? null), isEarlier: known !== null && known.of !== key }
}

/** Another moment of the same question can wait, another question cannot. */
const expressionIn = (key: string): string => key.replace(/"(?:from|to|at|step)":[\d.]+,?/g, '')

/** Asks once, for what is needed only where somebody acts. */
export function useAsk(moment: Moment): <Q extends Question>(question: Q) => Promise<Answer<Q> | null> {
  const client = useContext(ClientContext)!
  const log: Log = { events: moment.events, view: useWholeView(traces, moment) }
  const latest = useRef(log)
  latest.current = log
  return useMemo(() => (question) => client.ask(question, latest.current), [client])
}
