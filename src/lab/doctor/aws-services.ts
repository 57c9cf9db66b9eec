import { awsServices, describeLackingAws } from '../../contract/aws.ts'
import type { Finding } from '../../contract/doctor.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { groupBy } from '../../lib/group-by.ts'
import { stripStringsAndComments } from '../python-source.ts'
import type { SourceLine } from './sources.ts'

/** How boto3, botocore and their asynchronous relatives are asked for a service. */
const CLIENT = /\.(?:client|resource|create_client)\(\s*(?:service_name\s*=\s*)?["']([a-z][a-z\d-]*)["']/g
const MENTIONS_BOTO = /\b(aio)?boto(3|core)\b/

/** [P35] The lines that ask for a service of AWS that a lab lacks. */
export const lackingAwsFindings = (lines: readonly SourceLine[], files: Files): Finding[] =>
  [...groupBy(lines, ({ file }) => file)].flatMap(([file, code]) => {
    const source = getFileText(files, file) ?? ''
    if (!code.some(({ text }) => MENTIONS_BOTO.test(text))) return []
    return [...source.matchAll(CLIENT)].flatMap(({ 1: service = '', index }): Finding[] => {
      if ((awsServices as readonly string[]).includes(service)) return []
      const line = source.slice(0, index).split('\n').length
      const isCode = stripStringsAndComments(`${source.slice(0, index)}\0`).endsWith('\0')
      if (!isCode) return []
      const { message, help } = describeLackingAws(service)
      return [{ kind: 'blocker', file, line, message: `${message}.`, wayOut: help }]
    })
  })
