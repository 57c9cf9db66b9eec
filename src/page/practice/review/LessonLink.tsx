import { Link } from 'wouter'
import { useAppStores } from '../../shared/hooks.tsx'

export function LessonLink({ id }: { id: string }) {
  const { cards } = useAppStores()
  return <Link href={`/lesson/${id}`}>{cards.find((card) => card.id === id)?.title}</Link>
}
