import { DeployControl } from './DeployControl.tsx'
import { useSitting } from './use-sitting.ts'

export function DeployButton({ className }: { className?: string }) {
  const undeployed = useSitting((state) => state.undeployed)
  const isRunning = useSitting(({ phase }) => phase === 'running')
  return <DeployControl undeployed={undeployed} isAllowed={isRunning} className={className} />
}
