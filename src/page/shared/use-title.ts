import { useEffect } from 'react'
import { useAppStores } from './hooks.tsx'

/** Sets the document's title to the name of the page and the course. '' stands for the course's own page. */
export function useTitle(title: string): void {
  const app = useAppStores()
  const course = app.title || app.front.own?.name
  useEffect(() => {
    document.title =
      title === '' ? course || 'Faultline: microservices you can break' : `${title} · ${course || 'Faultline'}`
  }, [title, course])
}
