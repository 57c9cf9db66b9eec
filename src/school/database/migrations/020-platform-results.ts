export const PLATFORM_RESULTS = [
  "alter table lti_scores add mismatch text check (mismatch in ('cut', 'other', 'unconfirmed'))",
  // The platform has not been told of hand-ins without a grade, and may have cut a bonus.
  "update lti_scores set resend_at = 'epoch' where state = 'sent' and sent is null",
  `update lti_scores set resend_at = 'epoch', sent = '' where state = 'sent'
    and substring(sent from '^([0-9.]+)/')::float8 > substring(sent from '/([0-9.]+)$')::float8`,
]
