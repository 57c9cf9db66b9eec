title: "[P41] a job in a server's image"
projects:
  makes and fills Kafka's topics, and what waits for it goes ahead:
    files:
      compose.yaml: |
        services:
          kafka: {image: apache/kafka, environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_NUM_PARTITIONS: 2}}
          first:
            image: confluentinc/cp-kafka:7.6.0
            command: kafka-topics --bootstrap-server kafka:9092 --create --topic cups --partitions 3 --config retention.ms=9000
          second:
            image: bitnami/kafka
            entrypoint: [/bin/bash, /topics.sh]
            volumes: ["./topics.sh:/topics.sh"]
            depends_on: {first: {condition: service_completed_successfully}}
          app: {build: ., command: python main.py, depends_on: {second: {condition: service_completed_successfully}}}
      topics.sh: |
        set -e
        topics() { /opt/bitnami/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 "$@"; }
        cub kafka-ready -b kafka:9092 1 20
        until kafka-broker-api-versions.sh --bootstrap-server kafka:9092 > /dev/null; do sleep 1; done
        topics --create --if-not-exists --topic cups
        topics --create --topic cups || echo "twice: $?"
        for name in pots lids; do topics --create --topic $name; done
        topics --delete --topic lids
        topics --alter --topic pots --partitions 4
        echo listed $(topics --list)
        topics --describe
        echo a:sencha | kafka-console-producer.sh --broker-list kafka:9092 --topic cups --property parse.key=true --property key.separator=:
      main.py: |
        import asyncio
        from aiokafka import AIOKafkaConsumer
        async def main():
            async with AIOKafkaConsumer("cups", bootstrap_servers="kafka:9092", auto_offset_reset="earliest") as consumer:
                message = await consumer.getone()
                print("got", message.key, message.value)
        asyncio.run(main())
    command: [run, ., --for, 20s]
    prints:
      - 'Created topic cups\.'
      - "Topic 'cups' already exists\\.\\n.*twice: 1"
      - 'listed cups pots\n'
      - 'Topic: cups\sPartitionCount: 3\sReplicationFactor: 1\sConfigs: retention.ms=9000\n'
      - 'Topic: pots\sPartitionCount: 4'
      - "got b'a' b'sencha'"
  seeds PostgreSQL and Redis:
    files:
      compose.yaml: |
        services:
          postgres: {image: "postgres:17", environment: {POSTGRES_PASSWORD: tea}}
          redis-server: {image: redis}
          tables:
            build: seed
            environment: {PGHOST: postgres, PGUSER: postgres, PGPASSWORD: tea}
          keys:
            image: redis:7-alpine
            command: sh -c "until redis-cli -h redis-server ping; do sleep 1; done; redis-cli -h redis-server < /keys.txt"
            volumes: ["./keys.txt:/keys.txt"]
          proxy: {image: nginx, command: [sh, -c, echo no proxy today]}
          reader:
            image: postgres:17
            command: [psql, "postgresql://postgres:tea@postgres/shop", -tAc, "SELECT string_agg(name, '+') FROM teas"]
            depends_on:
              tables: {condition: service_completed_successfully}
              keys: {condition: service_completed_successfully}
              proxy: {condition: service_completed_successfully}
      keys.txt: "SET tea \"green tea\"\nGET tea\n"
      seed/Dockerfile: |
        FROM postgres:17
        COPY . /seed
        CMD until pg_isready; do sleep 1; done; createdb spare && dropdb spare && psql -v ON_ERROR_STOP=1 -v first=assam -f /seed/all.sql
      seed/all.sql: |
        -- It's there; or not.
        SELECT 'CREATE DATABASE shop' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'shop')\gexec
        \c shop
        CREATE TABLE teas (name text);
        INSERT INTO teas VALUES (:'first'::text);
        COPY teas (name) FROM stdin;
        it's; mint
        \.
        \ir more.sql
      seed/more.sql: \copy teas FROM '/seed/teas.csv' CSV HEADER
      seed/teas.csv: "name\noolong\n"
    command: [run, ., --for, 10s]
    prints: ['keys +green tea', 'no proxy today', "assam\\+it's; mint\\+oolong"]
  makes queues and tables with AWS's command:
    files:
      compose.yaml: |
        services:
          aws: {image: localstack/localstack}
          queue:
            image: amazon/aws-cli
            command: --endpoint-url=http://aws:4566 --region us-east-1 sqs create-queue --queue-name orders --attributes VisibilityTimeout=45
            environment: {AWS_ACCESS_KEY_ID: test, AWS_SECRET_ACCESS_KEY: test}
          rest:
            image: localstack/localstack
            entrypoint: [bash, /make.sh]
            environment: {LOCALSTACK_HOST: aws}
            volumes: ["./make.sh:/make.sh"]
            depends_on: {queue: {condition: service_completed_successfully}}
      make.sh: |
        url=$(awslocal sqs get-queue-url --queue-name orders --query QueueUrl --output text)
        awslocal sqs get-queue-attributes --queue-url "$url" --attribute-names VisibilityTimeout --output text
        awslocal dynamodb create-table --table-name teas --attribute-definitions AttributeName=id,AttributeType=S \
          --key-schema AttributeName=id,KeyType=HASH --provisioned-throughput ReadCapacityUnits=1,WriteCapacityUnits=1 > /dev/null
        aws configure set region us-east-1; aws configure set aws_access_key_id a; aws configure set aws_secret_access_key b
        aws --endpoint-url http://aws:4566 dynamodb list-tables --output text
        awslocal sqs get-queue-url --queue-name none || echo "status $?"
        awslocal s3 mb s3://photos
    command: [run, ., --for, 10s]
    prints: ['"QueueUrl": "http.*/orders"', 'ATTRIBUTES\s45', 'TABLENAMES\steas', 'status 254', 'A lab has no S3']
  is told which tool the lab lacks:
    files:
      compose.yaml: |
        services:
          rabbit: {image: "rabbitmq:4-management"}
          queues: {image: "rabbitmq:4-management", command: 'sh -c "until rabbitmqadmin -H rabbit list queues; do sleep 1; done"'}
          api: {image: "rabbitmq:4-management", command: "curl -fsS http://rabbit:15672/api/overview"}
          rules: {image: prom/prometheus, entrypoint: [/bin/promtool, --version]}
          old: {image: wurstmeister/kafka, command: "kafka-topics.sh --list --zookeeper zookeeper:2181"}
          app: {build: ., command: python -c pass, depends_on: {queues: {condition: service_completed_successfully}}}
    command: [doctor, ., --for, 3s]
    code: 1
    prints:
      - '`queues` has not finished: a lab has no `rabbitmqadmin`.*aio-pika.*\n +This is a limit of the lab'
      - "`api` ended with code 7.*\\n +The lab does not support RabbitMQ's management API"
      - 'compose.yaml:5: a lab has no `promtool`'
      - '`rules` ended with code 127.*\n +If prom/prometheus has that command, this is a limit of the lab'
      - '`old` ended with code 2: .*no option --zookeeper.*\n +This is a limit of the lab'
