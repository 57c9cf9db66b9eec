/**
 * The panels of a lesson, in the order of their tabs. To add one, add a row here and its component in
 * src/page/shell/lab-page/panels/PanelDeck.tsx; the code does not compile without both. Commands, keys and the links of lessons
 * follow from the table.
 */
export const PANEL_TITLES = {
  requests: 'Requests',
  logs: 'Logs',
  checks: 'Checks',
  traces: 'Traces',
  metrics: 'Metrics',
  database: 'Database',
  bus: 'Bus',
  cost: 'Cost',
  models: 'Models',
  faults: 'Faults',
  events: 'Events',
  experiment: 'Experiment',
  terminal: 'Terminal',
  preview: 'Preview',
} as const

/** The key that opens each panel, together with Alt. The digits are taken, so a new panel gets a letter. */
export const PANEL_KEYS: Readonly<Record<keyof typeof PANEL_TITLES, number | string>> = {
  requests: 1,
  logs: 2,
  events: 3,
  faults: 4,
  bus: 5,
  database: 'Q',
  checks: 6,
  terminal: 7,
  preview: 8,
  traces: 9,
  metrics: 'M',
  cost: 'C',
  models: 'P',
  experiment: 'X',
}

export type PanelId = keyof typeof PANEL_TITLES
export const PANELS = Object.keys(PANEL_TITLES) as readonly PanelId[]
