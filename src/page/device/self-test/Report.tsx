import { useRef, useState } from 'react'
import { Button } from '../../design/index.ts'
import { tryCopy } from '../../shared/clipboard.ts'
import styles from './SelfTestPage.module.css'

export function Report({ text }: { text: string }) {
  const field = useRef<HTMLTextAreaElement>(null)
  const [note, setNote] = useState({ of: '', says: '' })
  const copy = async () => {
    if (await tryCopy(text)) return setNote({ of: text, says: 'Copied.' })
    field.current?.select()
    setNote({ of: text, says: 'This page cannot use the clipboard. The report is selected, so you can copy it.' })
  }
  return (
    <section aria-labelledby="self-test-report">
      <h2 id="self-test-report">Report</h2>
      <p>
        Paste it into a bug report, or send it to the site’s owner. It names your browser and this site, and contains no
        keys, no personal data and none of your work.
      </p>
      <div className={styles.copy}>
        <Button variant="primary" onPress={() => void copy()}>
          Copy the report
        </Button>
        <span role="status">{note.of === text && note.says}</span>
      </div>
      <textarea ref={field} className={styles.report} aria-label="Report text" readOnly rows={10} value={text} />
    </section>
  )
}
