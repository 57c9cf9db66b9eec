import { SITTING_FILE } from '../../contract/sitting.ts'
import { Button, saveAs } from '../design/index.ts'

/** `save` returns the text of the file. */
export function SaveButton({ save, onSaved }: { save(): string; onSaved?(): void }) {
  const download = () => {
    saveAs(SITTING_FILE, save(), 'application/json')
    onSaved?.()
  }
  return <Button onPress={download}>Save the sitting</Button>
}
