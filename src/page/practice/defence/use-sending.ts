import { useState } from 'react'
import { getErrorMessage } from '../../../lib/error-message.ts'

export interface Sending {
  isBusy: boolean
  /** Why the last action failed; '' if it did not. */
  problem: string
  /** Does nothing while an earlier action is under way. */
  send(action: () => Promise<void> | void): void
}

export function useSending(): Sending {
  const [state, setState] = useState({ isBusy: false, problem: '' })
  async function attempt(action: () => Promise<void> | void): Promise<void> {
    setState({ isBusy: true, problem: '' })
    try {
      await action()
      setState({ isBusy: false, problem: '' })
    } catch (error) {
      setState({ isBusy: false, problem: getErrorMessage(error) })
    }
  }
  return { ...state, send: (action) => void (state.isBusy || attempt(action)) }
}
