import { Download } from 'lucide-react'
import { bytesText } from '../../../views/reducers/index.ts'
import { Button, saveAs } from '../../design/index.ts'
import { withManualLinks } from '../../design/manual-links.tsx'
import { SHOWN_CHARS } from './shown-chars.ts'
import styles from './LongText.module.css'

/** Text of any length: shows the beginning, and offers the whole text as a file. */
export function LongText({
  text,
  name,
  className,
  label,
}: {
  text: string
  name: string
  className?: string | undefined
  label?: string
}) {
  const isCut = text.length > SHOWN_CHARS
  return (
    <>
      <pre className={className} tabIndex={0} aria-label={label}>
        {withManualLinks(text.slice(0, SHOWN_CHARS))}
      </pre>
      {isCut && (
        <p className={styles.cut}>
          Showing the first {bytesText(SHOWN_CHARS)} of {bytesText(text.length)}.
          <Button size="sm" icon={<Download aria-hidden />} onPress={() => saveAs(name, text)}>
            Download all of it
          </Button>
        </p>
      )}
    </>
  )
}
