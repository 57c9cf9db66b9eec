/**
 * The design system: every control of the page comes from here. Their looks are defined in tokens.css. Dialogs are in
 * Dialog.tsx, which only code that loads on a click may import, because it brings in react-aria-components.
 */
export { Badge } from './Badge.tsx'
export { Button, IconButton, type ButtonProps } from './Button.tsx'
export { classes } from './classes.ts'
export { EmptyState } from './EmptyState.tsx'
export { Kbd } from './Kbd.tsx'
export { Mark, MARK_SHAPES, type Meaning } from './Mark.tsx'
export { Menu } from './Menu.tsx'
export type { MenuEntry } from './MenuList.tsx'
export { MODAL_ATTRIBUTE } from './modal.ts'
export { Panel } from './Panel.tsx'
export { Popup } from './Popup.tsx'
export { saveAs } from './save-as.ts'
export { Skeleton } from './Skeleton.tsx'
export { isTabKeyboardFocused, Tabs, type TabItem } from './Tabs.tsx'
export { InlineCode } from './InlineCode.tsx'
export { closeActionToasts, closableToast, plainToast, toast, Toasts, persistentToast } from './Toast.tsx'
export { Tooltip } from './Tooltip.tsx'
export { NOT_LOADED, reportNotLoaded } from './use-opened.ts'
