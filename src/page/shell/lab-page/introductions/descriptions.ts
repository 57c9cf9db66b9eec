import { PANEL_TITLES } from '../../../../contract/panels.ts'
import type { Control } from '../../../workbench/introduced-controls.ts'

export const CONTROL_NAMES: Record<Control, string> = {
  ...PANEL_TITLES,
  lab: 'Your lab',
  time: 'The time bar',
  check: 'Check',
  files: 'Your files',
  solution: 'Solution',
  layout: 'Write and Watch',
  navigation: 'Other lessons',
}

/** What each control is for. */
export const DESCRIPTIONS: Record<Control, string> = {
  lab: 'The map shows your services. Requests shows what you sent, and the response.',
  time: 'Pause the lab’s clock, speed it up, or click a moment to go back to it.',
  check: 'Tests all of your work in this lesson. Use it as often as you like.',
  files: 'Browse and search the project. The menu beside the tabs can reset a file.',
  solution: 'Compares your files with the model solution, whenever you want to see it.',
  layout: 'Watch hides the code to give the lab more room. Write brings it back.',
  navigation: 'You can change lessons at any time. Your work in each is saved.',
  logs: 'Everything that your services print, including tracebacks.',
  checks: 'The result of each check, with help if one fails.',
  traces: 'Each request with the calls that it caused, and how long they took.',
  metrics: 'Charts of each service’s traffic, errors and response times.',
  database: 'The tables, queries and locks of your databases.',
  bus: 'The messages in your broker, and who has received them.',
  cost: 'What your serverless functions would cost in a cloud.',
  models: 'Your models, their versions and their predictions.',
  faults: 'Inject a fault of your own, or clear one that is active.',
  events: 'Everything that has happened in the lab, in order.',
  experiment: 'Plan requests and faults, and test whether the system copes.',
  terminal: 'A shell in the lab, with curl, pytest and more.',
  preview: 'A browser for the pages that your services return.',
}
