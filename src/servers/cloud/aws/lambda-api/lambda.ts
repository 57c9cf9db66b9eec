import type { FunctionSettings } from '../../../../contract/functions.ts'
import { formatArn } from '../ids.ts'
import { AwsError, type OperationContext, type Output, type Service } from '../service.ts'
import { deleteConcurrency, putConcurrency } from './concurrency.ts'
import { requireFunctionName, invoke } from './invoke.ts'
import { createMapping, requireMapping, describeMapping, updateMapping } from './mapping.ts'

const settingsOf = ({ state }: OperationContext, name: string): FunctionSettings => state.functions[name]!

const configurationOf = (at: OperationContext, name: string): Output => {
  const { handler, memoryMb, timeoutMs, packageBytes, plan } = settingsOf(at, name)
  return {
    FunctionName: name,
    FunctionArn: formatArn('lambda', at.region, at.state.account, `function:${name}`),
    Runtime: 'python3.14',
    Role: `arn:aws:iam::${at.state.account}:role/lab`,
    Handler: handler,
    CodeSize: packageBytes,
    Timeout: timeoutMs / 1000,
    MemorySize: memoryMb,
    Version: '$LATEST',
    PackageType: 'Zip',
    Architectures: [plan ?? 'x86_64'],
    State: 'Active',
    LastUpdateStatus: 'Successful',
  }
}

/** AWS Lambda's API. The functions are services of the lab. Source: https://docs.aws.amazon.com/lambda/latest/api/ */
export const lambda: Service = {
  name: 'lambda',
  namespace: '',
  operations: {
    Invoke: invoke,
    ListFunctions: (at) => ({ Functions: Object.keys(at.state.functions).map((name) => configurationOf(at, name)) }),
    GetFunction(at, { FunctionName: given }) {
      const name = requireFunctionName(at, given)
      const { reserved } = settingsOf(at, name)
      return {
        Configuration: configurationOf(at, name),
        Code: {},
        ...(reserved === undefined ? {} : { Concurrency: { ReservedConcurrentExecutions: reserved } }),
      }
    },
    GetFunctionConfiguration: (at, { FunctionName: given }) => configurationOf(at, requireFunctionName(at, given)),
    GetFunctionConcurrency(at, { FunctionName: given }) {
      const { reserved } = settingsOf(at, requireFunctionName(at, given))
      return reserved === undefined ? {} : { ReservedConcurrentExecutions: reserved }
    },
    PutFunctionConcurrency: putConcurrency,
    DeleteFunctionConcurrency: deleteConcurrency,
    CreateEventSourceMapping: createMapping,
    UpdateEventSourceMapping: updateMapping,
    GetEventSourceMapping: (at, input) => describeMapping(at, requireMapping(at, input)),
    ListEventSourceMappings: (at, { FunctionName: given, EventSourceArn: source }) => ({
      EventSourceMappings: [...at.state.mappings.values()]
        .filter(
          (one) =>
            (given === undefined || one.function === requireFunctionName(at, given)) &&
            (source === undefined || one.source === source),
        )
        .map((one) => describeMapping(at, one)),
    }),
    DeleteEventSourceMapping(at, input) {
      const mapping = requireMapping(at, input)
      if (mapping.running > 0 && !mapping.isEnabled)
        throw new AwsError('ResourceInUseException', 'Cannot delete the event source mapping because it is in use.')
      Object.assign(mapping, { isEnabled: false, isDeleted: true })
      if (mapping.running === 0) at.state.mappings.delete(mapping.id)
      return describeMapping(at, mapping)
    },
  },
}
