import { Link, useLocation } from 'wouter'
import { TopBar } from '../../shared/TopBar.tsx'

/** [SC182] The school's own pages ask for a sign-in anyway. */
export default function LeftOutBar() {
  const [location] = useLocation()
  if (location.startsWith('/school')) return null
  return (
    <TopBar
      label="Session"
      title="Nobody is signed in to this tab."
      text="What you write here stays on this shared computer, where the next person can read it."
    >
      <Link href="/school">Sign in</Link>
    </TopBar>
  )
}
