export const timeText = (at: number): string =>
  new Date(at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })

export const dayText = (at: number): string => new Date(at).toLocaleDateString('en-GB', { dateStyle: 'medium' })

export const TIME_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone

/** Without a limit, a browser accepts years that `Date` cannot read. */
export const TIME_FIELD = { type: 'datetime-local', min: '2000-01-01T00:00', max: '2999-12-31T23:59' } as const

/** A time as the value of an input of the type `datetime-local`, which is in the browser's time zone. */
export const toField = (at: number | null): string =>
  at === null ? '' : new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16)

export const fromField = (value: string | undefined): number | null => (value ? new Date(value).getTime() : null)
