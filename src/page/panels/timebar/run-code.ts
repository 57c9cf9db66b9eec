export { timeline } from '../../../views/reducers/timeline.ts'
export { topology } from '../../../views/reducers/topology.ts'
export { handleStripKey } from './keys.ts'
