import { useEffect, useEffectEvent, useRef, type PointerEvent, type RefObject } from 'react'
import { distance, toward, type Point } from './geometry.ts'

/** How far the pointer moves before a click becomes a drag, in px. */
const DRAG = 4
/** The largest turn of a wheel that counts. A mouse reports far larger ones than a touchpad. */
const MAX_WHEEL_DELTA = 30

const placeOf = ({ clientX, clientY }: { clientX: number; clientY: number }): Point => ({ x: clientX, y: clientY })

/** Zooms on Ctrl+wheel, which is also how browsers report a pinch on a touchpad, and on a pinch with two fingers. */
export function usePinch(target: RefObject<HTMLElement | null>, zoomBy: (factor: number, anchor: Point) => void): void {
  const zoom = useEffectEvent(zoomBy)
  useEffect(() => {
    let spread = 0
    const onWheel = (event: WheelEvent) => {
      if (!event.ctrlKey && !event.metaKey) return
      event.preventDefault()
      zoom(Math.exp(-Math.max(-MAX_WHEEL_DELTA, Math.min(MAX_WHEEL_DELTA, event.deltaY)) / 100), placeOf(event))
    }
    const onTouch = (event: TouchEvent) => {
      const [a, b] = [...event.touches].map(placeOf)
      if (!a || !b) return
      if (event.cancelable) event.preventDefault()
      const now = distance(a, b)
      if (event.type === 'touchmove' && spread > 0) zoom(now / spread, toward(a, b, now / 2))
      spread = now
    }
    // React's listeners for these events are passive, so they could not keep the whole page from zooming.
    const listening = new AbortController()
    const options = { passive: false, signal: listening.signal }
    target.current!.addEventListener('wheel', onWheel, options)
    target.current!.addEventListener('touchstart', onTouch, options)
    target.current!.addEventListener('touchmove', onTouch, options)
    return () => listening.abort()
  }, [target])
}

/** Returns the handlers with which a mouse drags an element's content. A finger scrolls it anyway. */
export function useDrag(isOn: boolean) {
  const last = useRef<Point | null>(null)
  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      const { currentTarget: element, nativeEvent } = event
      const isOnScrollBar =
        event.target === element &&
        (nativeEvent.offsetX >= element.clientWidth || nativeEvent.offsetY >= element.clientHeight)
      const isInside = element.contains(event.target as Node) && !isOnScrollBar
      last.current = isOn && isInside && event.pointerType !== 'touch' ? placeOf(event) : null
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const [element, now] = [event.currentTarget, placeOf(event)]
      if (event.buttons !== 1) last.current = null
      if (last.current === null) return
      if (!element.hasPointerCapture(event.pointerId) && distance(last.current, now) < DRAG) return
      // With the capture, the end of the drag is not a click on a service.
      element.setPointerCapture(event.pointerId)
      element.scrollBy(last.current.x - now.x, last.current.y - now.y)
      last.current = now
    },
  }
}
