import { flushSync } from 'react-dom'

/**
 * Closes a dialog at once, so that the page can take the focus again. After a request, React would leave the page inert
 * until after the next frame, which is when the dialog gives the focus back to the button that opened it.
 */
export const closeDialog = (close: () => void): void => flushSync(close)
