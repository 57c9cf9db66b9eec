import { useState } from 'react'
import { useStore } from 'zustand/react'
import type { Account } from '../../contract/school.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { getCurrentClass, type SchoolClient } from '../shared/stores/school/client.ts'

/** Only for components that appear in a school. */
export const useSchool = (): SchoolClient => useAppStores().school!

/** Null if nobody is signed in, or the session has expired. */
export const useAccount = (): Account | null =>
  useStore(useSchool().store, ({ account, isExpired }) => (isExpired ? null : account))

/** [SC18] The class in which this tab works. */
export const useCurrentClass = (): Account['classes'][number] | undefined =>
  useStore(useSchool().store, getCurrentClass)

/** [SC125] The user's classes, without those that are archived. */
export const useActiveClasses = (): Account['classes'] =>
  useAccount()?.classes.filter(({ isArchived }) => !isArchived) ?? []

export const useIsArchived = (classId: string): boolean =>
  useAccount()?.classes.find(({ id }) => id === classId)?.isArchived ?? false

export interface Action {
  isBusy: boolean
  /** Why the last attempt failed; '' if it did not. */
  problem: string
  run(action: () => Promise<unknown>): void
}

/** Follows something that the user has asked the school to do. */
export function useAction(): Action {
  const [state, setState] = useState({ isBusy: false, problem: '' })
  return {
    ...state,
    run(action) {
      setState({ isBusy: true, problem: '' })
      action().then(
        () => setState({ isBusy: false, problem: '' }),
        (error: unknown) => setState({ isBusy: false, problem: getErrorMessage(error) }),
      )
    },
  }
}

/** An owner teaches every class, also one that a platform has created since the account was loaded. */
export function useIsInstructor(classId: string): boolean {
  const account = useAccount()
  return account?.isOwner === true || account?.classes.find(({ id }) => id === classId)?.role === 'instructor'
}
