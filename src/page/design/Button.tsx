import { useState, type ComponentProps, type ReactNode } from 'react'
import { classes } from './classes.ts'
import { Tooltip } from './Tooltip.tsx'
import styles from './Button.module.css'

export interface ButtonProps extends Omit<ComponentProps<'button'>, 'disabled' | 'onClick' | 'style'> {
  /** primary: the main action. quiet: without a frame, for toolbars. danger: removes something. */
  variant?: 'primary' | 'secondary' | 'quiet' | 'danger'
  size?: 'sm' | 'md'
  icon?: ReactNode
  isDisabled?: boolean
  onPress?(): void
}

export function Button({
  variant = 'secondary',
  size = 'md',
  icon,
  isDisabled = false,
  onPress,
  children,
  className,
  ...rest
}: ButtonProps) {
  // [U108] A disabled element loses the focus, so a button that has it is only marked as disabled.
  const [hasFocus, setHasFocus] = useState(false)
  return (
    <button
      type="button"
      {...rest}
      {...(isDisabled && (hasFocus ? { 'aria-disabled': true, 'data-disabled': true } : { disabled: true }))}
      onFocusCapture={() => setHasFocus(true)}
      onBlurCapture={() => setHasFocus(false)}
      onClick={(event) => (isDisabled ? event.preventDefault() : onPress?.())}
      className={classes(styles.button, styles[variant], styles[size], className)}
    >
      {icon}
      {children}
    </button>
  )
}

export interface IconButtonProps extends Omit<ButtonProps, 'icon' | 'aria-label'> {
  /** Describes the action. It is the button's tooltip, and its name for screen readers. */
  label: string
  /** The shortcut for the same action, shown in the tooltip: "Ctrl+K". */
  keys?: string
}

export function IconButton({ label, keys, variant = 'quiet', className, ...rest }: IconButtonProps) {
  return (
    <Tooltip text={label} keys={keys}>
      <Button {...rest} variant={variant} aria-label={label} className={classes(styles.icon, className)} />
    </Tooltip>
  )
}
