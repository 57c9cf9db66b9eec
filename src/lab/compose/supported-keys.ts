/**
 * The keys of the Compose Specification that a lab reads. The reader takes its allowed keys from this table, and a test
 * compares it with docs/projects/COMPOSE.md, so that code and docs agree. `*` stands for a name that the author chooses (a
 * service, a network). Source: https://github.com/compose-spec/compose-spec
 */
const under = (parent: string, keys: string): string[] => keys.split(/\s+/).map((key) => `${parent}.${key}`)

export const SUPPORTED_KEYS: readonly string[] = [
  'name',
  'version',
  'services',
  'networks',
  'volumes',
  'secrets',
  'configs',
  'include',
  ...under(
    'services.*',
    `image build command entrypoint working_dir environment env_file ports expose depends_on healthcheck deploy scale networks
    network_mode volumes tmpfs secrets configs hostname container_name extra_hosts links profiles extends restart init stop_grace_period stop_signal read_only mem_limit ulimits`,
  ),
  ...under('services.*.build', 'context dockerfile dockerfile_inline args target'),
  ...under('services.*.env_file', 'path required format'),
  ...under('services.*.ports', 'target published protocol mode host_ip name app_protocol'),
  ...under('services.*.depends_on.*', 'condition required'),
  ...under('services.*.healthcheck', 'test interval timeout retries start_period start_interval disable'),
  ...under('services.*.deploy', 'mode replicas restart_policy resources'),
  'services.*.deploy.resources.limits',
  'services.*.deploy.resources.limits.memory',
  ...under('services.*.deploy.restart_policy', 'condition max_attempts'),
  'services.*.networks.*.aliases',
  ...under('services.*.volumes', 'type source target read_only'),
  ...under('services.*.secrets', 'source target'),
  ...under('services.*.configs', 'source target'),
  ...under('services.*.extends', 'file service'),
  ...under('networks.*', 'driver internal'),
  'volumes.*.driver',
  ...under('secrets.*', 'file environment'),
  ...under('configs.*', 'file environment content'),
  ...under('include', 'path env_file project_directory'),
]

/**
 * Keys without an effect in a lab: services that reach each other by name give the same responses without them. They are accepted, and a note
 * names them. A lab has no other users, no other processors and no log files, and computing takes no time.
 */
export const IGNORED_KEYS: readonly string[] = [
  ...under(
    'services.*',
    `annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent cpu_count cpu_percent cpu_period cpu_quota cpu_shares cpus cpuset
    develop group_add label_file labels logging mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj platform privileged pull_policy
    security_opt shm_size stdin_open tty user userns_mode devices dns dns_opt dns_search domainname external_links gpus ipc isolation
    mac_address pid pids_limit runtime storage_opt sysctls uts`,
  ),
  ...under(
    'services.*.build',
    'cache_from cache_to labels network no_cache platforms privileged provenance pull sbom secrets shm_size ssh tags extra_hosts ulimits',
  ),
  'services.*.depends_on.*.restart',
  ...under('services.*.deploy', 'endpoint_mode labels placement rollback_config update_config'),
  'services.*.deploy.resources.reservations',
  ...under('services.*.deploy.resources.limits', 'cpus pids'),
  ...under('services.*.deploy.restart_policy', 'delay window'),
  ...under('services.*.networks.*', 'gw_priority ipv4_address ipv6_address mac_address priority'),
  ...under('services.*.volumes', 'bind consistency tmpfs volume'),
  ...under('services.*.secrets', 'gid mode uid'),
  ...under('services.*.configs', 'gid mode uid'),
  ...under('networks.*', 'attachable driver_opts enable_ipv4 enable_ipv6 external ipam labels name'),
  ...under('volumes.*', 'driver_opts external labels name'),
  ...under('secrets.*', 'labels name'),
  ...under('configs.*', 'labels name'),
]

const nextSteps = (keys: readonly string[], pattern: string): string[] => {
  const prefix = pattern === '' ? '' : `${pattern}.`
  const names = keys.filter((k) => k.startsWith(prefix)).map((k) => k.slice(prefix.length))
  return [...new Set(names.filter((rest) => !rest.includes('.') && rest !== '*'))]
}

/** The keys allowed directly below `pattern` ('' is the top level). */
export const keysUnder = (pattern: string): string[] => nextSteps(SUPPORTED_KEYS, pattern)
/** The keys that are accepted there without an effect. */
export const ignoredKeysUnder = (pattern: string): string[] => nextSteps(IGNORED_KEYS, pattern)

const LEFT_OUT = IGNORED_KEYS.map((key) => key.split('.'))
/** Whether a value belongs to a key without an effect. `key` has the form used in messages: services.orders.labels.0 */
export function isIgnoredKey(key: string): boolean {
  const steps = key.split('.')
  return LEFT_OUT.some(
    (pattern) => pattern.length <= steps.length && pattern.every((step, i) => step === '*' || step === steps[i]),
  )
}

/** Keys that occur in real Compose files but that a lab does not support, with what to do instead. */
const INSTEAD: Record<string, string> = {
  additional_contexts: 'A lab builds from one folder: copy what is needed into it.',
  external: 'A lab has no secrets of its own: name a `file`.',
  volumes_from: 'Give both services the same `volumes`.',
}

export const getKeyAlternative = (key: string): string | undefined => INSTEAD[key]
