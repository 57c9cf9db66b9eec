import { useLayoutEffect, useMemo, useRef } from 'react'
import css from '../../course/certify/certificate.css?inline'
import { formatColourVariables } from '../../course/certify/html-page.ts'
import { COLOURS, buildSelfStudySheet } from '../../course/certify/self-study/certificate-sheet.ts'
import type { CertificateFields } from '../../course/certify/self-study/certificate-sheet.ts'
import { fitText, listSmallPrint, sheetHtml } from '../../course/certify/sheet.ts'
import styles from './CertificateSheet.module.css'

/**
 * The certificate as it prints. It has the stylesheet of the saved file, which a shadow root keeps apart from the
 * app's. While it is shown, it is all that the page prints.
 */
export function CertificateSheet({ face }: { face: CertificateFields }) {
  const host = useRef<HTMLDivElement>(null)
  const sheet = useMemo(() => buildSelfStudySheet(face), [face])
  useLayoutEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' })
    // `sheetHtml` escapes all text.
    root.innerHTML = `<style>:host { ${formatColourVariables(COLOURS)} } ${css}</style><div inert>${sheetHtml(sheet)}</div>`
    const fit = () => fitText(root.querySelector('.text')!)
    const resizing = new ResizeObserver(fit)
    const printing = matchMedia('print')
    resizing.observe(host.current!)
    printing.addEventListener('change', fit)
    fit()
    return () => {
      resizing.disconnect()
      printing.removeEventListener('change', fit)
    }
  }, [sheet])
  const { heading, issuer, holder, verb, title, facts } = sheet
  const smallPrint = listSmallPrint(sheet).map((note) => `${note.heading}: ${note.text}`)
  const label = `${heading}. ${issuer.mark}. ${holder} ${verb} ${title}: ${facts.join(', ')}. ${smallPrint.join(' ')}`
  return (
    <>
      <div ref={host} className={styles.sheet} role="img" aria-label={face.fingerprint ? label : `Preview: ${label}`} />
      <style>{'@page { size: landscape; margin: 8mm }'}</style>
    </>
  )
}
