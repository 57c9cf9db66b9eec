import { Component, type ReactNode } from 'react'
import { LoadError } from './renewable-lazy.tsx'

export interface Failed {
  error: Error
  /** Renders the part again, and fetches its code again if that did not arrive. */
  retry(this: void): void
}

interface GuardProps {
  /** Renders what replaces the broken part. */
  instead(failed: Failed): ReactNode
  /** When this value changes (another page, another panel), the part is rendered again. */
  of?: unknown
  children: ReactNode
}

/** [U106] Limits a failure to one part of the page. Without this, React would unmount the whole page. */
export class Guard extends Component<GuardProps, { error: Error | null; of: unknown }> {
  override state: { error: Error | null; of: unknown } = { error: null, of: this.props.of }

  static getDerivedStateFromError(error: unknown) {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }

  static getDerivedStateFromProps({ of }: GuardProps, state: { of: unknown }) {
    return of === state.of ? null : { of, error: null }
  }

  override componentDidCatch(error: unknown) {
    if (error instanceof LoadError) error.renew()
  }

  override render() {
    const { error } = this.state
    return error === null
      ? this.props.children
      : this.props.instead({ error, retry: () => this.setState({ error: null }) })
  }
}
