import { isoMillisecond } from '../../../../lib/calendar.ts'
import type { OperationContext } from '../service.ts'
import type { Attributes } from '../sqs/types.ts'
import type { Subscription, Topic } from './types.ts'

export interface PublishedMessage {
  id: string
  number: number
  subject: string | undefined
  attributes: Attributes
  /** Of a FIFO topic. */
  sequence: string | undefined
}

/** Nobody can sign for AWS, so a lab's messages have a signature that no check accepts. */
const SIGNATURE = 'RkFVTFRMSU5F'

/**
 * A message as endpoints get it. Source: https://docs.aws.amazon.com/sns/latest/dg/sns-message-and-json-formats.html
 */
export function buildNotification(
  { io, state }: Pick<OperationContext, 'io' | 'state'>,
  topic: Topic,
  { arn }: Subscription,
  message: string,
  { id, subject, attributes, sequence }: PublishedMessage,
): Record<string, unknown> {
  return {
    Type: 'Notification',
    MessageId: id,
    ...(sequence === undefined ? {} : { SequenceNumber: sequence }),
    TopicArn: topic.arn,
    ...(subject === undefined ? {} : { Subject: subject }),
    Message: message,
    Timestamp: isoMillisecond(io.wall),
    SignatureVersion: '1',
    Signature: SIGNATURE,
    SigningCertURL: `http://aws:${state.port}/SimpleNotificationService.pem`,
    UnsubscribeURL: `http://aws:${state.port}/?Action=Unsubscribe&SubscriptionArn=${arn}`,
    ...(Object.keys(attributes).length > 0
      ? {
          MessageAttributes: Object.fromEntries(
            Object.entries(attributes).map(([name, { DataType: Type, StringValue: text, BinaryValue: binary }]) => [
              name,
              { Type, Value: text ?? binary },
            ]),
          ),
        }
      : {}),
  }
}

/**
 * The event of a function that subscribes. Its names of URLs differ. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html
 */
export function functionEvent({ arn }: Subscription, notification: Record<string, unknown>): unknown {
  const {
    SigningCertURL: SigningCertUrl,
    UnsubscribeURL: UnsubscribeUrl,
    Subject = null,
    MessageAttributes = {},
    ...rest
  } = notification
  return {
    Records: [
      {
        EventSource: 'aws:sns',
        EventVersion: '1.0',
        EventSubscriptionArn: arn,
        Sns: { ...rest, Subject, SigningCertUrl, UnsubscribeUrl, MessageAttributes },
      },
    ],
  }
}
