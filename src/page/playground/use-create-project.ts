import { useLocation } from 'wouter'
import { getErrorMessage } from '../../lib/error-message.ts'
import { useAppStores } from '../shared/hooks.tsx'
import type { NewProject } from './stores/types.ts'
import { toast } from '../design/index.ts'
import type { PlaygroundApp } from './stores/ports.ts'

/**
 * Returns a function that stores a new project and opens it, or says in a toast why it could not. `replace`: the project
 * takes the present page's place in the browser's history, so that Back does not create it again.
 */
export function useCreateProject(): (make: () => Promise<NewProject>, how?: { replace: boolean }) => Promise<void> {
  const { projects } = useAppStores<PlaygroundApp>()
  const [, navigate] = useLocation()
  return async (make, how) => {
    try {
      navigate(`/playground/${await (await projects()).create(await make())}`, how)
    } catch (error) {
      toast(`The project could not be created. ${getErrorMessage(error)}`, 'failed')
    }
  }
}
