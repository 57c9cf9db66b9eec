import { setMemoryShortage } from './stores/out-of-memory.ts'
import { Button, type ButtonProps } from '../../design/Button.tsx'

export const NormalSettingsButton = (props: Pick<ButtonProps, 'size' | 'variant'>) => (
  <Button {...props} onPress={() => setMemoryShortage(null)}>
    Use the normal settings
  </Button>
)
