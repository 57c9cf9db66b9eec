import { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Container, ContainerApi } from './api.ts'
import { SHORT, within } from './deadline.ts'
import {
  checkPrerequisites,
  detectCoepMode,
  frameAddress,
  getWebContainerOrigin,
  type Environment,
} from './environment.ts'
import { failures, toRuntimeUnavailable } from './failures.ts'

export interface ContainerOptions {
  api: ContainerApi
  environment: Environment
}

/** Boots an empty container. Every failure is a RuntimeUnavailable. */
export async function bootContainer(
  { api, environment }: ContainerOptions,
  onStep: (step: 'reach' | 'boot') => void,
): Promise<Container> {
  const origin = getWebContainerOrigin()
  const inTheWay = checkPrerequisites(environment)
  if (inTheWay) throw inTheWay
  // A container's programs run on the browser's own engine.
  if (!environment.hasJspi) throw failures.noJspi('This browser')
  onStep('reach')
  const coep = await detectCoepMode(environment)
  await environment.reach(frameAddress(origin, coep, environment.clientId)).catch((error: unknown) => {
    // Under require-corp, the browser also rejects the error page with which the service turns a site away.
    throw failures.unreachable(origin, getErrorMessage(error), coep === 'require-corp' ? environment : undefined)
  })
  onStep('boot')
  try {
    // The package waits for a message from the service's frame. If that frame is an error page, it waits for ever.
    const booting = api.WebContainer.boot({ coep, workdirName: 'lab' })
    return await within(SHORT, booting, () => {
      // A container that boots too late is removed again.
      booting.then((late) => late.teardown()).catch(() => {})
      return failures.refused(origin, SHORT, environment)
    })
  } catch (error) {
    throw toRuntimeUnavailable(error, { isBooting: true })
  }
}

export interface ContainerLease {
  container: Container
  /** Call it once. The last release tears the container down. */
  release(this: void): void
}

/** A page can have only one container, so the host and the self-test share it. */
export function shareContainer(boot: () => Promise<Container>): () => Promise<ContainerLease> {
  let booting: Promise<Container> | null = null
  let users = 0
  let earlier: unknown = null
  // After a boot has failed, the service refuses every further one as a second instance, which would hide the cause.
  const rethrowCause = (error: unknown): never => {
    booting = null
    const isSecond = error instanceof RuntimeUnavailable && error.reason === 'second-boot'
    throw (earlier = isSecond ? (earlier ?? error) : error)
  }
  return async () => {
    const container = await (booting ??= boot().catch(rethrowCause))
    earlier = null
    users++
    return {
      container,
      release() {
        if (--users > 0) return
        booting = null
        container.teardown()
      },
    }
  }
}
