import { Link } from 'wouter'

/** For messages about a browser or a place in which labs do not run. */
export const SelfTestLink = () => <Link href="/self-test">Test this browser and site</Link>
