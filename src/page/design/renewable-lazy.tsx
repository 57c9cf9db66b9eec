// oxlint-disable-next-line no-restricted-imports -- Every other file loads its parts through this one.
import { lazy, type ComponentType } from 'react'
import { getErrorMessage } from '../../lib/error-message.ts'

export type LoadComponent<Props> = () => Promise<{ default: ComponentType<Props> }>

/** The code of a part has not arrived. After `renew`, the part asks for it again when it is next rendered. */
export class LoadError extends Error {
  readonly renew: () => void

  constructor(cause: unknown, renew: () => void) {
    super(getErrorMessage(cause), { cause })
    this.renew = renew
  }
}

/**
 * [U106] React's `lazy` remembers a failure for good. This one forgets it once a `Guard` has caught it, and no sooner,
 * because React would otherwise fetch the code in an endless loop.
 */
export function renewableLazy<Props extends object>(load: LoadComponent<Props>): ComponentType<Props> {
  const create = (): ComponentType<Props> =>
    lazy(() => load().catch((error: unknown) => Promise.reject(new LoadError(error, () => (Part = create())))))
  let Part = create()
  return (props) => <Part {...props} />
}
