import { Button, saveAs } from '../design/index.ts'
import styles from './account/account.module.css'

export function RecoveryCodes({ codes, onSaved }: { codes: readonly string[]; onSaved(): void }) {
  const text = codes.join('\n')
  const file = `Recovery codes for ${location.host}. Each works once.\n\n${text}\n`
  return (
    <>
      <p>
        Each of these codes signs you in once, if you lose your passkey or forget your password. Keep them somewhere
        safe, and not on a shared computer. They are not shown again.
      </p>
      <pre>{text}</pre>
      <div className={styles.row}>
        <Button onPress={() => saveAs('recovery-codes.txt', file, 'text/plain')}>Download the codes</Button>
        <Button variant="primary" onPress={onSaved}>
          I have saved them
        </Button>
      </div>
    </>
  )
}
