/** Up to this width, the panes are sheets that cover each other instead of columns. */
export const PHONE_MEDIA_QUERY = '(max-width: 720px)'
/** A tablet held upright has no room for 80 columns of code beside the text. */
export const TABLET_MEDIA_QUERY = '(min-width: 721px) and (max-width: 1099px) and (orientation: portrait)'
