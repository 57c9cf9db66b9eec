/**
 * Marks a dialog that covers the page and takes all keys. Its role is not enough, because the editor's own boxes have
 * the same role.
 */
export const MODAL_ATTRIBUTE = 'data-modal'
