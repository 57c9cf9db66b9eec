import { GOOGLE_VCPUS, type Cloud, type Plan } from '../../contract/functions.ts'
import type { ContainerPrices, FreeTier, FunctionPrices, Rate } from './price-model.ts'

/**
 * What functions, queues, tables and containers cost: on-demand prices in US dollars, in US East (N. Virginia), Iowa
 * and East US. To correct one, change it here with its source, and the date below. `read` is for a rate or rule that
 * was read in a source of the provider's own, `unconfirmed` for one that others quote from there.
 */
export const PRICES_DATE = '2026-12-20'

type Quoted = Omit<Rate, 'source' | 'confirmed'>
const read = (source: string, rate: Quoted): Rate => ({ ...rate, source, confirmed: true })
const unconfirmed = (source: string, rate: Quoted): Rate => ({ ...rate, source, confirmed: false })

const MILLION = 1_000_000

// ---------------------------------------------------------------------------------------------------------------- AWS
// Lambda
const LAMBDA = 'https://aws.amazon.com/lambda/pricing/'
const HOW_AWS_PRICING_WORKS = 'https://docs.aws.amazon.com/whitepapers/latest/how-aws-pricing-works/lambda.html'
const lambdaRequests: FreeTier = { amount: MILLION }
const lambdaCompute: FreeTier = { amount: 400_000 }

const lambda = (name: string, rates: Record<'compute' | 'kept' | 'busy', Rate>): FunctionPrices => ({
  name,
  requests: read(HOW_AWS_PRICING_WORKS, { usd: 0.2, per: MILLION, unit: 'request', free: lambdaRequests }),
  memory: rates.compute,
  rounding: { stepMs: 1, leastMs: 0 },
  billsEach: true,
  startIsBilled: true,
  // https://docs.aws.amazon.com/lambda/latest/dg/configuration-memory.html
  vcpus: { mbPerVcpu: 1769 },
  // Provisioned concurrency. It has no free tier. It is billed by five minutes, which a whole month does not show.
  kept: {
    memory: rates.kept,
    busyMemory: rates.busy,
    whileBusy: true,
    requests: unconfirmed(LAMBDA, { usd: 0.2, per: MILLION, unit: 'request' }),
  },
})

// ----------------------------------------------------------------------------------------------------------------
// Google
const CLOUD_RUN = 'https://cloud.google.com/run/pricing'
/** Google's own tool for Firebase has the rates of both generations. */
const FIREBASE_TOOLS = 'https://github.com/firebase/firebase-tools/blob/master/src/deploy/functions/pricing.ts'

// ----------------------------------------------------------------------------------------------------------------
// Azure
const AZURE = 'https://azure.microsoft.com/pricing/details/functions/'
const AZURE_COSTS = 'https://learn.microsoft.com/azure/azure-functions/functions-consumption-costs'

export const FUNCTION_PRICES: Readonly<Record<Plan, FunctionPrices>> = {
  x86_64: lambda('AWS Lambda (x86)', {
    // The source rounds it to 0.00001667.
    compute: read(HOW_AWS_PRICING_WORKS, { usd: 0.0000166667, per: 1, unit: 'GB-second', free: lambdaCompute }),
    kept: unconfirmed(LAMBDA, { usd: 0.0000041667, per: 1, unit: 'GB-second' }),
    busy: unconfirmed(LAMBDA, { usd: 0.0000097222, per: 1, unit: 'GB-second' }),
  }),
  arm64: lambda('AWS Lambda (Arm)', {
    compute: unconfirmed(LAMBDA, { usd: 0.0000133334, per: 1, unit: 'GB-second', free: lambdaCompute }),
    kept: unconfirmed(LAMBDA, { usd: 0.0000033334, per: 1, unit: 'GB-second' }),
    busy: unconfirmed(LAMBDA, { usd: 0.0000077778, per: 1, unit: 'GB-second' }),
  }),
  gen2: {
    name: 'Cloud Run functions',
    requests: read(FIREBASE_TOOLS, { usd: 0.4, per: MILLION, unit: 'request', free: { amount: 2 * MILLION } }),
    memory: read(FIREBASE_TOOLS, { usd: 0.0000025, per: 1, unit: 'GB-second', free: { amount: 360_000 } }),
    processor: read(CLOUD_RUN, { usd: 0.000024, per: 1, unit: 'vCPU-second', free: { amount: 180_000 } }),
    rounding: { stepMs: 100, leastMs: 0 },
    billsEach: false,
    // https://docs.cloud.google.com/run/docs/configuring/billing-settings
    startIsBilled: true,
    vcpus: GOOGLE_VCPUS,
    kept: {
      memory: read(FIREBASE_TOOLS, { usd: 0.0000025, per: 1, unit: 'GB-second' }),
      processor: read(FIREBASE_TOOLS, { usd: 0.0000025, per: 1, unit: 'vCPU-second' }),
      whileBusy: false,
    },
  },
  gen1: {
    name: 'Cloud Functions (1st gen)',
    requests: read('https://cloud.google.com/functions/pricing', {
      usd: 0.4,
      per: MILLION,
      unit: 'request',
      free: { amount: 2 * MILLION },
    }),
    memory: read(FIREBASE_TOOLS, { usd: 0.0000025, per: 1, unit: 'GB-second', free: { amount: 400_000 } }),
    processor: read(FIREBASE_TOOLS, { usd: 0.00001, per: 1, unit: 'GHz-second', free: { amount: 200_000 } }),
    rounding: { stepMs: 100, leastMs: 0 },
    billsEach: true,
    startIsBilled: true,
    vcpus: GOOGLE_VCPUS,
    kept: {
      memory: read(FIREBASE_TOOLS, { usd: 0.0000025, per: 1, unit: 'GB-second' }),
      processor: read(FIREBASE_TOOLS, { usd: 0.000001, per: 1, unit: 'GHz-second' }),
      whileBusy: false,
    },
  },
  flex: {
    name: 'Azure Functions (Flex Consumption)',
    requests: read(AZURE_COSTS, {
      usd: 0.4,
      per: MILLION,
      unit: 'request',
      free: { amount: 250_000, unconfirmed: true },
    }),
    memory: read(AZURE_COSTS, {
      usd: 0.000026,
      per: 1,
      unit: 'GB-second',
      free: { amount: 100_000, unconfirmed: true },
    }),
    // https://learn.microsoft.com/azure/azure-functions/flex-consumption-plan#billing
    rounding: { stepMs: 100, leastMs: 1000 },
    billsEach: false,
    startIsBilled: false,
    vcpus: { mbPerVcpu: 2048 },
    kept: {
      memory: unconfirmed(AZURE, { usd: 0.000004, per: 1, unit: 'GB-second' }),
      busyMemory: unconfirmed(AZURE, { usd: 0.000016, per: 1, unit: 'GB-second' }),
      requests: unconfirmed(AZURE, { usd: 0.4, per: MILLION, unit: 'request' }),
      whileBusy: true,
    },
  },
  consumption: {
    name: 'Azure Functions (Consumption)',
    requests: unconfirmed(AZURE, { usd: 0.2, per: MILLION, unit: 'request', free: { amount: MILLION } }),
    memory: unconfirmed(AZURE, { usd: 0.000016, per: 1, unit: 'GB-second', free: { amount: 400_000 } }),
    rounding: { stepMs: 1, leastMs: 100 },
    billsEach: false,
    startIsBilled: false,
    usedMemoryStepMb: 128,
    vcpus: { mbPerVcpu: 1536 },
  },
}

// ----------------------------------------------------------------------------------------------------------------
// queues, topics and tables
const SQS = 'https://aws.amazon.com/sqs/pricing/'
const DYNAMODB = 'https://aws.amazon.com/dynamodb/pricing/on-demand/'
const sqsRequests: FreeTier = { amount: MILLION }

export const MESSAGE_PRICES = {
  /** Each 64 KB of a payload count as a request. */
  sqs: unconfirmed(SQS, { usd: 0.4, per: MILLION, unit: 'request', free: sqsRequests }),
  sqsFifo: unconfirmed(SQS, { usd: 0.5, per: MILLION, unit: 'request', free: sqsRequests }),
  /** Each 64 KB count. Deliveries to queues and functions are free. */
  sns: unconfirmed('https://aws.amazon.com/sns/pricing/', {
    usd: 0.5,
    per: MILLION,
    unit: 'request',
    free: { amount: MILLION },
  }),
  dynamodbWrites: unconfirmed(DYNAMODB, { usd: 0.625, per: MILLION, unit: 'write unit' }),
  dynamodbReads: unconfirmed(DYNAMODB, { usd: 0.125, per: MILLION, unit: 'read unit' }),
} satisfies Record<string, Rate>

// ----------------------------------------------------------------------------------------------------------------
// containers that always run
const FARGATE = 'https://aws.amazon.com/fargate/pricing/'
const CONTAINER_APPS = 'https://azure.microsoft.com/pricing/details/container-apps/'

export const CONTAINER_PRICES: Readonly<Record<Cloud, ContainerPrices>> = {
  aws: {
    name: 'Fargate',
    processor: unconfirmed(FARGATE, { usd: 0.04048, per: 1, unit: 'vCPU-hour' }),
    memory: unconfirmed(FARGATE, { usd: 0.004445, per: 1, unit: 'GB-hour' }),
    sizes: [
      [0.25, 0.5],
      [0.25, 1],
      [0.25, 2],
      [0.5, 1],
      [0.5, 2],
      [0.5, 4],
      [1, 2],
      [1, 4],
      [1, 8],
      [2, 4],
      [2, 8],
      [2, 16],
      [4, 8],
      [4, 16],
      [4, 30],
    ],
  },
  google: {
    name: 'Cloud Run with minimum instances',
    processor: read(CLOUD_RUN, {
      usd: 0.000018,
      per: 1,
      unit: 'vCPU-second',
      free: { amount: 240_000, unconfirmed: true },
    }),
    memory: unconfirmed(CLOUD_RUN, { usd: 0.000002, per: 1, unit: 'GB-second', free: { amount: 450_000 } }),
    sizes: [
      [1, 0.5],
      [1, 1],
      [1, 2],
      [1, 4],
      [2, 4],
      [2, 8],
      [4, 8],
      [4, 16],
    ],
  },
  azure: {
    name: 'Container Apps',
    processor: unconfirmed(CONTAINER_APPS, { usd: 0.000024, per: 1, unit: 'vCPU-second', free: { amount: 180_000 } }),
    memory: unconfirmed(CONTAINER_APPS, { usd: 0.000003, per: 1, unit: 'GB-second', free: { amount: 360_000 } }),
    sizes: [
      [0.25, 0.5],
      [0.5, 1],
      [1, 2],
      [2, 4],
      [4, 8],
    ],
  },
}
