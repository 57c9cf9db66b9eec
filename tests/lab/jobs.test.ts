import { describe, expect, it } from 'vitest'
import { read } from './helpers.ts'

const FILES = { 'start.sh': 'set -e\ncat /missing\nexec redis-server\n', 'seed.sh': 'psql -U postgres -h postgres\n' }
const SCRIPTS = 'volumes: ["./start.sh:/start.sh", "./seed.sh:/seed.sh"]'
const systemOf = (keys: string) => {
  const { lab, problems } = read(`services:\n  one: {${keys}}\nconfigs: {job: {content: pg_isready}}\n`, FILES)
  expect(problems).toEqual([])
  return lab!.services[0]!.broker
}

describe("[P41] a server's image", () => {
  it.each([
    'image: postgres, command: -c max_connections=5',
    'image: postgres, command: docker-entrypoint.sh postgres',
    'image: redis, command: /etc/redis.conf',
    `image: redis, command: sh /start.sh, ${SCRIPTS}`,
    'image: redis, command: sh /elsewhere.sh, expose: [6379]',
    'image: apache/kafka, command: [bash, -c, "sleep 1; /etc/kafka/docker/run"]',
    'image: apache/kafka, command: bash /etc/kafka/docker/run',
    'image: rabbitmq, command: [sh, -c, "rabbitmq-plugins enable x && rabbitmq-server"]',
    'image: nginx, command: [nginx, -g, "daemon off;"]',
    'image: nats, command: -js',
    'image: motoserver/moto, command: sqs',
  ])('runs its server with %s', (keys) => expect(systemOf(keys)).toBeDefined())

  it.each([
    `image: postgres, command: bash /seed.sh, ${SCRIPTS}`,
    'image: bitnami/postgresql, entrypoint: pg_isready',
    'image: redis, command: redis-cli -h redis-server ping',
    'image: confluentinc/cp-kafka, entrypoint: [sh, -c], command: ["kafka-topics --list"]',
    'image: zookeeper, command: sleep infinity',
    'image: nginx, command: curl http://nginx',
    'image: localstack/localstack, entrypoint: awslocal sqs list-queues',
    'image: postgres, command: sh /run.sh, configs: [{source: job, target: /run.sh}]',
  ])('runs a job with %s', (keys) => expect(systemOf(keys)).toBeUndefined())
})
