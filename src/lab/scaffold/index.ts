import type { Scaffold } from '../../contract/scaffold.ts'
import { offer, plan } from './add.ts'
import { template } from './templates.ts'

export const scaffold: Scaffold = { template, offer, plan }
