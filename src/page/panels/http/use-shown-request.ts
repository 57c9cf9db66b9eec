import { useState } from 'react'
import { useViewPosition } from '../../workbench/time/InTurn.tsx'
import { useLogName, useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { sentBefore, sentRequests, type SentRequest } from './history.ts'
import { findRequestBurst, requestOfEvent } from './shown-request.ts'

interface ShownRequest {
  /** All that was sent up to the moment in view. */
  sent: SentRequest[]
  /** The request in view with those that were sent together with it; empty if nothing was sent. */
  burst: SentRequest[]
  /** Set if the learner has asked for one request of the burst. */
  chosen: SentRequest | undefined
  choose(request: SentRequest): void
}

/**
 * [U29] The request in view is the one chosen from the history, or else that of the selected event, or else the latest.
 * A choice lasts until another request is sent or another event is selected.
 */
export function useShownRequest(moment: Moment): ShownRequest {
  const sent = sentBefore(useWholeView(sentRequests, moment), moment.count)
  const { selectedSeq } = useViewPosition()
  const during = `${useLogName(moment)} ${sent.at(-1)?.id} ${selectedSeq}`
  const [choice, setChoice] = useState({ id: '', during: '' })
  if (choice.id !== '' && choice.during !== during) setChoice({ id: '', during: '' })
  const selected = selectedSeq === moment.count - 1 ? moment.events[selectedSeq] : undefined
  const chosen = choice.during === during ? sent.findLast(({ id }) => id === choice.id) : requestOfEvent(sent, selected)
  const shown = chosen ?? sent.at(-1)
  return {
    sent,
    burst: shown ? findRequestBurst(sent, shown) : [],
    chosen,
    choose: ({ id }) => setChoice({ id, during }),
  }
}
