/** Resolves to whether it worked. Pages served over plain HTTP cannot use the clipboard, and some browsers ask first. */
export async function tryCopy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return false
  }
}
