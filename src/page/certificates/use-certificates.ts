import { useEffect, useState } from 'react'
import type { Certificates, CertificateApp } from './stores/open.ts'
import { useAppStores } from '../shared/hooks.tsx'

/** Null until they are loaded. If that fails, the error goes to the page's guard, which offers to reload. */
export function useCertificates(): Certificates | null {
  const { certificates } = useAppStores<CertificateApp>()
  const [loaded, setLoaded] = useState<Certificates | Error | null>(null)
  useEffect(() => void certificates().then(setLoaded, setLoaded), [certificates])
  if (loaded instanceof Error) throw loaded
  return loaded
}
