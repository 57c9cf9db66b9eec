import { IconButton } from '../design/Button.tsx'
import { useThemeChoice } from './theme.ts'

/** `keys`: the shortcut for the same action, if the page has one. */
export function ThemeButton({ keys }: { keys?: string }) {
  const { Icon, label, next } = useThemeChoice()
  return (
    <IconButton label={label} keys={keys} onPress={next}>
      <Icon />
    </IconButton>
  )
}
