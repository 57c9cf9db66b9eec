export const PLATFORM_RESULTS = [
  "alter table lti_scores add mismatch text check (mismatch in ('cut', 'other', 'unconfirmed'))",
  // The platform has not been told of hand-ins without a grade, and may have cut a bonus.
  "update lti_scores set resend_at = 'epoch' where state = 'sent' and sent is null",
  `update lti_scores set resend_at = 'epoch', sent = '' where state = 'sent'
    and substring(sent from '^([0-9.]+)/')::float8 > substring(sent from '/([0-9.]+)$')::float8`,
  "alter table badges add lessons jsonb not null default '[]'",
  // A badge can have covered only lessons in which its holder had work or points by then.
  `update badges badge set lessons = (
    select coalesce(jsonb_agg(lesson order by lesson), '[]') from (
      select lesson from submissions where user_id = badge.user_id and at <= badge.issued_at
      union select lesson from decisions where user_id = badge.user_id and points is not null
        and (at is null or at <= badge.issued_at)
    ) graded
  )`,
]
