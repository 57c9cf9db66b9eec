/** Up to this width, the panes are sheets that cover each other instead of columns. */
export const PHONE_MEDIA_QUERY = '(max-width: 720px)'
