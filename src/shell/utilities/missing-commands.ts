const INSTALL = "A lab installs only Python packages, from the project's list of them: remove this step."
const OWN_SERVICE = 'A lab runs only Python programs: remove it, and give each program a service of its own.'
const USERS = 'A lab has no other users: remove this step, or use gosu.'

const ADVICE: [names: string, advice: string][] = [
  ['apt apt-get apk yum dnf dpkg', INSTALL],
  [
    'nginx node npm npx yarn pnpm java go make cron crond crontab supervisord supervisorctl service systemctl sshd redis-server postgres',
    OWN_SERVICE,
  ],
  ['sudo su runuser setpriv useradd adduser usermod groupadd addgroup groupmod', USERS],
  ['mysql mysqladmin mongo mongosh', 'A lab has no such database.'],
  [
    'rabbitmqctl rabbitmqadmin rabbitmq-plugins',
    'Declare exchanges and queues in Python, as with aio-pika, and the user in RABBITMQ_DEFAULT_USER.',
  ],
  ['rabbitmq-diagnostics zookeeper-shell zkCli', 'Wait for a server with `nc -z HOST PORT`.'],
  [
    'kafka-configs kafka-acls kafka-consumer-groups kafka-console-consumer kafka-cluster kafka-metadata-quorum kcat kafkacat rpk',
    'Use `kafka-topics --create --config NAME=VALUE`, or write this step in Python with aiokafka.',
  ],
  ['pg_dump pg_dumpall pg_restore pg_basebackup pgbench createuser dropuser', 'Do this step with psql, in plain SQL.'],
  ['ping dig host telnet', 'Use `nc -z HOST PORT` or `getent hosts HOST`.'],
  ['ps pgrep pkill pidof killall top', 'Keep the id of a process with $!, and use `kill`.'],
  ['expr bc', 'Use $(( )).'],
  [
    `jq yq perl git ssh rsync tar unzip gzip gunzip openssl base64 md5sum sha256sum uniq diff cmp dd df du free netstat ss lsof ip ifconfig install
    sqlite3 docker kubectl ffmpeg tput clear logger flock watch setsid stdbuf update-ca-certificates
    grpcurl redis-benchmark`,
    'Write this step in another way, or as a Python script.',
  ],
]

const BY_NAME = new Map(ADVICE.flatMap(([names, advice]) => names.split(/\s+/).map((name) => [name, advice])))

/** What to do without a well-known system command that a lab does not have; null for any other name. */
export const getMissingCommandAdvice = (name: string): string | null =>
  BY_NAME.get(/^(kafka-|zk|zookeeper-)/.test(name) ? name.replace(/\.sh$/, '') : name) ?? null
