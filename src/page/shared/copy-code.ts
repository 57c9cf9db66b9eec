import { toast } from '../design/index.ts'

/** Copies the code above a button of the text. */
export async function copyCode(button: Element): Promise<void> {
  const code = button.parentElement?.querySelector('pre')
  if (!code) return
  try {
    await navigator.clipboard.writeText(code.textContent)
    toast('Copied.')
  } catch {
    // Pages served over plain HTTP cannot use the clipboard, so select the code instead.
    getSelection()?.selectAllChildren(code)
    toast('The clipboard is not available. The code is selected: press Ctrl+C.')
  }
}
