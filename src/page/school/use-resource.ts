import { keepPreviousData, QueryClient, useQuery } from '@tanstack/react-query'
import { useCallback } from 'react'
import { useSchool } from './use-school.ts'

/**
 * It holds a response only while a component shows it, and another account always gets a new page. A request is made
 * once, even offline, so that the user learns of a failure at once.
 */
const queries = new QueryClient({
  defaultOptions: { queries: { gcTime: 0, retry: false, networkMode: 'always' } },
})
queries.mount()

/**
 * Loads an address of the school. While it is reloaded, and if that fails, `data` stays as it was.
 *
 * With `poll`, it is reloaded whenever the tab comes back into view, and while the tab is in view, after each pause (ms)
 * that `poll` returns.
 *
 * A lesson's page must not import this file, because of the library's size.
 */
export function useResource<T>(path: string, poll?: (data: T | undefined) => number | false) {
  const school = useSchool()
  const { data, error, refetch, isFetchedAfterMount, isPlaceholderData } = useQuery<T>(
    {
      queryKey: [path],
      queryFn: () => school.request<T>('GET', path),
      placeholderData: keepPreviousData,
      refetchInterval: ({ state }) => poll?.(state.data) ?? false,
      refetchOnWindowFocus: poll !== undefined,
    },
    queries,
  )
  return {
    // A form must not begin with what another component loaded some time ago.
    data: isFetchedAfterMount || isPlaceholderData ? data : undefined,
    problem: error?.message ?? '',
    reload: useCallback(() => void refetch(), [refetch]),
  }
}
