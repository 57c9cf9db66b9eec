import { useEffect, useState } from 'react'
import { useSettings } from './hooks.tsx'
import type { Theme } from './stores/settings.ts'
import { Monitor, Moon, Sun } from 'lucide-react'

const systemDark = () => window.matchMedia('(prefers-color-scheme: dark)')

/** Applies the chosen theme, or the system's as it changes. index.html sets the first one. */
export function useTheme(): void {
  const theme = useResolvedTheme()
  useEffect(() => {
    const root = document.documentElement
    const show = () => {
      root.dataset.theme = theme
    }
    // Print in the light theme, because paper is white.
    const print = () => {
      root.dataset.theme = 'light'
    }
    show()
    window.addEventListener('beforeprint', print)
    window.addEventListener('afterprint', show)
    return () => {
      window.removeEventListener('beforeprint', print)
      window.removeEventListener('afterprint', show)
    }
  }, [theme])
}

export function useResolvedTheme(): 'light' | 'dark' {
  const chosen = useSettings((settings) => settings.theme)
  const [dark, setDark] = useState(() => systemDark().matches)
  useEffect(() => {
    const query = systemDark()
    const update = () => setDark(query.matches)
    query.addEventListener('change', update)
    return () => query.removeEventListener('change', update)
  }, [])
  if (chosen !== 'system') return chosen
  return dark ? 'dark' : 'light'
}

export const NEXT_THEME: Record<Theme, Theme> = { system: 'light', light: 'dark', dark: 'system' }
const ICONS = { system: Monitor, light: Sun, dark: Moon }
const NAMES = { system: 'system', light: 'light', dark: 'dark' }

/** Returns the label and the action of a button that cycles through the themes. */
export function useThemeChoice() {
  const theme = useSettings((settings) => settings.theme)
  const setTheme = useSettings((settings) => settings.setTheme)
  return { Icon: ICONS[theme], label: `Theme: ${NAMES[theme]}`, next: () => setTheme(NEXT_THEME[theme]) }
}
