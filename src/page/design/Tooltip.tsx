import {
  cloneElement,
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
  type ComponentProps,
  type FocusEvent,
  type PointerEvent,
  type ReactElement,
} from 'react'
import { Kbd } from './Kbd.tsx'
import styles from './Tooltip.module.css'

/**
 * Milliseconds until the tooltip appears, until it disappears, and the time after that in which the next one appears at
 * once.
 */
const DELAY = { show: 500, hide: 80, next: 300 }
let hiddenAt = -Infinity

/** Names an icon-only control, or shows the shortcut for its action. */
export function Tooltip({
  text,
  keys,
  children,
}: {
  text: string
  keys?: string | undefined
  children: ReactElement<ComponentProps<'button'>>
}) {
  const id = useId()
  const timer = useRef(0)
  const [control, setControl] = useState<HTMLElement | null>(null)
  const later = (ms: number, action: () => void) => {
    clearTimeout(timer.current)
    timer.current = window.setTimeout(action, ms)
  }
  const hide = useCallback(() => {
    clearTimeout(timer.current)
    hiddenAt = performance.now()
    setControl(null)
  }, [])
  useEffect(() => () => clearTimeout(timer.current), [])
  useEffect(() => {
    if (control === null) return
    const onKey = ({ key }: KeyboardEvent) => {
      if (key === 'Escape') hide()
    }
    window.addEventListener('keydown', onKey, true)
    return () => window.removeEventListener('keydown', onKey, true)
  }, [control, hide])

  const leave = () => (control === null ? clearTimeout(timer.current) : later(DELAY.hide, hide))
  const triggers = {
    onPointerEnter: ({ currentTarget, pointerType, timeStamp }: PointerEvent<HTMLElement>) => {
      if (pointerType !== 'touch')
        later(timeStamp - hiddenAt < DELAY.next ? 0 : DELAY.show, () => setControl(currentTarget))
    },
    onPointerLeave: leave,
    onPointerDown: hide,
    onFocus: ({ currentTarget }: FocusEvent<HTMLElement>) => {
      if (currentTarget.matches(':focus-visible')) setControl(currentTarget)
    },
    onBlur: hide,
  }
  return (
    <>
      {cloneElement(children, { ...triggers, ...(control !== null && { 'aria-describedby': id }) })}
      {control !== null && (
        <div
          ref={(tip) => tip?.showPopover({ source: control })}
          id={id}
          role="tooltip"
          popover="manual"
          className={styles.tooltip}
          onPointerEnter={() => clearTimeout(timer.current)}
          onPointerLeave={leave}
        >
          {text}
          {keys !== undefined && <Kbd keys={keys} />}
        </div>
      )}
    </>
  )
}
