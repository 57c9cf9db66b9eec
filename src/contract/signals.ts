/** The signals that the processes of a container can send to one another, with their numbers on Linux. */
export const SIGNALS = { SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGKILL: 9, SIGUSR1: 10, SIGUSR2: 12, SIGTERM: 15 } as const

export type Signal = keyof typeof SIGNALS

/** The signal with a name or a number, such as TERM, SIGTERM or 15. */
export const parseSignal = (text: string): Signal | undefined =>
  (Object.keys(SIGNALS) as Signal[]).find((name) =>
    [name, name.slice(3), String(SIGNALS[name])].includes(text.toUpperCase()),
  )
