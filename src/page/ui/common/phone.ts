/** Up to this width, the panes are sheets that cover each other instead of columns. */
export const PHONE = '(max-width: 720px)'
