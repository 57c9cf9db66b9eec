import { useState } from 'react'
import { getErrorMessage } from '../../lib/error-message.ts'
import { useLessonStores } from '../lab/index.ts'
import { Button, toast } from '../design/index.ts'
import { buildShareUrl } from '../workbench/share/share-url.ts'
import { useSitting } from './use-sitting.ts'
import styles from './scoring/sitting.module.css'

/** The result of the incident of the day, to pass on. */
export function ShareLine() {
  const { share } = useLessonStores()
  const line = useSitting((state) => state.line)
  const [byHand, setByHand] = useState('')
  const copy = async (path: () => Promise<string>) => {
    let text = ''
    try {
      text = `${line}\n${buildShareUrl(await path())}`
      await navigator.clipboard.writeText(text)
      toast('Copied.')
    } catch (error) {
      // Pages served over plain HTTP cannot use the clipboard.
      if (text === '') toast(getErrorMessage(error), 'failed')
      else setByHand(text)
    }
  }
  return (
    <section className={styles.share}>
      <p>{line}</p>
      <div>
        <Button variant="primary" size="sm" onPress={() => void copy(async () => '/today/drill')}>
          Copy
        </Button>
        <Button size="sm" onPress={() => void copy(share)}>
          Copy with a replay
        </Button>
      </div>
      <p className={styles.faint}>
        The summary has no spoilers. The replay shows what you did, so share it only with people who have had a try.
      </p>
      {byHand !== '' && (
        <textarea readOnly aria-label="Text to copy" value={byHand} onFocus={(event) => event.target.select()} />
      )}
    </section>
  )
}
