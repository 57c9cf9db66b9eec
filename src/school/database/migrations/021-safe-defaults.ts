/** The lessons as the school last served them. PostgreSQL refuses to read JSON that has a NUL. */
const SERVED = `(select entry from syllabus, json_array_elements(replace(lessons::text, '\\u0000', '\\u0020')::json) entry) served`

const hasLimitInYaml = (lesson: string): string =>
  `exists (select from ${SERVED} where entry->>'id' = ${lesson} and entry->'policy'->>'attempts' is not null)`

/** A saved rule had every field. No limit was a choice only where it replaced a limit, which a defence always has. */
const ATTEMPTS = [
  'alter table policies add has_default_attempts boolean not null default false',
  `update policies as rule set has_default_attempts = true
    where attempts is null and not ${hasLimitInYaml('rule.lesson')}
      and (class_id, lesson) not in (select class_id, lesson from defences)
      and not exists (
        select from policies earlier
        where (earlier.class_id, earlier.lesson) = (rule.class_id, rule.lesson) and earlier.id < rule.id
          and earlier.attempts is not null and not exists (
            select from policies reset
            where (reset.class_id, reset.lesson) = (rule.class_id, rule.lesson) and reset.is_withdrawn
              and reset.id > earlier.id and reset.id < rule.id
          )
      )`,
  // Whoever has sat an exam several times without a limit gets those attempts, so that every sitting still counts.
  `insert into decisions (class_id, user_id, lesson, at, reason, extra_attempts,
      extension, points, points_max, late, excused, comment, extra_minutes, bonus)
    select class_id, user_id, lesson, now(), 'These sittings began before exams had a limit of one attempt.',
      greatest(sat.count - 1, own.extra_attempts), extension, points, points_max, own.late, coalesce(excused, false),
      coalesce(comment, ''), coalesce(own.extra_minutes, 0), coalesce(bonus, 0)
    from (select class_id, user_id, lesson, count(*) from sittings group by 1, 2, 3 having count(*) > 1) sat
      left join (
        select distinct on (class_id, user_id, lesson) * from decisions order by class_id, user_id, lesson, id desc
      ) own using (class_id, user_id, lesson)
      left join (select distinct on (class_id, lesson) * from policies order by class_id, lesson, id desc) rule
        using (class_id, lesson)
    where case when rule.is_withdrawn is false then rule.has_default_attempts else not ${hasLimitInYaml('sat.lesson')} end`,
]

/** A saved scheme had every field too. Only the history, which has kept this wording, shows who chose "at once". */
const RESULTS = [
  `update lesson_schemes as saved set scheme = (scheme::jsonb - 'release')::json
    where scheme->>'release' = 'at-once'
      and not exists (select from ${SERVED} where entry->>'id' = saved.lesson and entry->'scheme'->>'release' is not null)
      and not exists (
        select from class_events event
        where (event.class_id, event.lesson, kind) = (saved.class_id, saved.lesson, 'class')
          and text like '%results are released.%'
      )`,
  'alter table classes add shown_until timestamptz',
  // It is the same for all classes, so that a learner who moves between them keeps their results.
  'update classes set shown_until = coalesce((select max(at) from submissions), created_at)',
]

const ROSTERS = [
  // It now has no effect without a roster. Nothing recorded who had left it off by choice.
  'alter table classes alter is_roster_only set default true',
  'update classes set is_roster_only = true',
  'alter table invitations add entry_id uuid',
  'alter table users add is_name_confirmed boolean not null default false',
  // An account that began with a passkey or a password got recovery codes, and one from single sign-on did not.
  `update users set is_name_confirmed = true
    where id in (select user_id from lti_identities)
      or id in (select user_id from oidc_identities except select user_id from recovery_codes)
      or id in (select user_id from class_events where kind = 'member' and text like 'The name was %')`,
]

export const SAFE_DEFAULTS = [...ATTEMPTS, ...RESULTS, ...ROSTERS]
