export { causeText, type Cause } from './causes.ts'
export { Timeline } from './timeline.ts'
export { describeStepEffect, readValue, variablesAt } from './variables.ts'
export { windowAround } from './window.ts'
