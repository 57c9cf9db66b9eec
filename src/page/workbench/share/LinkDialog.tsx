import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'
import { RUN_LINK_CONTENT } from './share-url.ts'
import styles from './Share.module.css'

/** Shows a link for copying by hand. */
export function LinkDialog({ link, onClose }: { link: string; onClose(): void }) {
  return (
    <Dialog
      title="A link to this moment"
      isOpen={link !== ''}
      onClose={onClose}
      actions={
        <Button variant="primary" onPress={onClose}>
          Done
        </Button>
      }
    >
      <p>The link could not be copied. Copy it from here. It contains {RUN_LINK_CONTENT}.</p>
      <textarea
        className={styles.link}
        readOnly
        rows={4}
        aria-label="Link"
        value={link}
        onFocus={(event) => event.currentTarget.select()}
      />
    </Dialog>
  )
}
