import { useEffect } from 'react'
import { useLocation } from 'wouter'
import { hasShown } from './early-text.ts'
import { goToHeading } from '../../course/headings.ts'

/** If the address names a heading after the page's `own` address, scrolls there and restores the page's own address. */
export function useHeadingOfAddress(own: string): void {
  const [address, navigate] = useLocation()
  const id = parseHeadingId(address, own)
  useEffect(() => {
    if (id === '') return
    // The early text has already scrolled to the heading. If the reader has moved on since, do not scroll back.
    if (hasShown(id)) document.getElementById(id)?.focus({ preventScroll: true })
    else goToHeading(id)
    navigate(own, { replace: true })
  }, [id, own, navigate])
}

export const parseHeadingId = (address: string, own: string): string =>
  address.startsWith(`${own}/`) ? address.slice(own.length + 1) : ''
